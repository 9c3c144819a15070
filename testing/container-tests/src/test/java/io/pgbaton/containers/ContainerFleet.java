package io.pgbaton.containers;

import static org.junit.jupiter.api.Assumptions.abort;

import io.pgbaton.fleet.process.ExternalCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.testcontainers.containers.ComposeContainer;

/// The fleet of docker-compose.yml, built from the sources and started as README.md describes.
final class ContainerFleet implements AutoCloseable {

    static final Path REPOSITORY = Path.of("../..").toAbsolutePath().normalize();
    private static final Duration TIMEOUT = Duration.ofMinutes(20);
    private static final String NAME = "pgbaton-test";
    private static final String PSQL = "/usr/lib/postgresql/bin/psql -U pgbaton postgres -Atqc ";

    private final ComposeContainer compose;
    private final String project;

    private ContainerFleet(ComposeContainer compose) {
        this.compose = compose;
        this.project = run("docker inspect -f '{{index .Config.Labels \"com.docker.compose.project\"}}' "
                        + compose.getContainerByServiceName("failover")
                                .orElseThrow()
                                .getContainerId())
                .strip();
    }

    static boolean isEngineRunning() {
        return ExternalCommand.tryToRun(TIMEOUT, List.of("sh", "-c", "docker info"))
                        .status()
                == 0;
    }

    /// Skips the tests with a reason if no container engine is running and none can be started.
    static ContainerFleet up() {
        ExternalCommand.Result prepared = ExternalCommand.tryToRun(TIMEOUT, List.of(REPOSITORY + "/docker/prepare.sh"));
        if (prepared.status() != 0) {
            String reason = "Skipping the container tests: "
                    + prepared.output().lines().reduce((_, last) -> last).orElse("docker/prepare.sh failed");
            System.out.println(reason);
            return abort(reason);
        }

        run("docker compose build");
        // remove the containers of a killed run
        run("docker compose ls -aq --filter name=" + NAME + " | xargs -rI% docker compose -p % down -v");
        ComposeContainer compose = new ComposeContainer(
                        NAME, REPOSITORY.resolve("docker-compose.yml").toFile())
                .withEnv("FAILOVER_PORT", "0")
                .withEnv("MONITOR_PORT", "0")
                .withEnv("NOTIFIER_PORT", "0")
                .withEnv("MAIL_PORT", "0")
                .withPull(false);
        try {
            compose.start();
        } catch (RuntimeException e) {
            compose.stop();
            throw e;
        }
        return new ContainerFleet(compose);
    }

    /// Runs a `docker compose` command on this fleet's project.
    String compose(String line) {
        return run(line.replace("docker compose", "docker compose -p " + project));
    }

    /// Runs a command that must succeed, and returns its output.
    static String run(String line) {
        return ExternalCommand.run(TIMEOUT, List.of("sh", "-c", "cd ../.. && " + line));
    }

    String container(String service) {
        return project + "-" + service + "-1";
    }

    String network() {
        return project + "_default";
    }

    /// Returns the nodes of the cluster `orders` whose servers report that they are not in recovery.
    List<String> writable() {
        return Stream.of("orders-1", "orders-2", "orders-3")
                .filter(node -> query(node, "SELECT pg_is_in_recovery()").equals("f"))
                .toList();
    }

    /// Returns the result of a query on `node`, or an empty string if it fails.
    String query(String node, String sql) {
        ExternalCommand.Result result = ExternalCommand.tryToRun(
                Duration.ofSeconds(30),
                List.of(
                        "docker",
                        "exec",
                        "-e",
                        "PGPASSFILE=/var/lib/postgresql/passfile",
                        container(node),
                        "sh",
                        "-c",
                        PSQL + "\"" + sql + "\""));
        return result.status() == 0 ? result.output().strip() : "";
    }

    @Override
    public void close() {
        compose.stop();
    }
}
