package io.pgbaton.fleet.access;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.Signal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// A real identity provider with the realm `company`. The Maven profile `keycloak` unpacks it.
public final class KeycloakServer implements AutoCloseable {

    /// Startup takes about 30 s on an idle machine.
    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(10);

    private final String realmUrl;
    private final Process process;

    /// Starts the Keycloak below `directory`, and waits until it serves the realm that `realmJson` defines.
    public KeycloakServer(Path directory, String realmJson) {
        int port = FreePort.next();
        realmUrl = "http://127.0.0.1:" + port + "/realms/company";
        try {
            Path home = unpacked(directory);
            Files.createDirectories(home.resolve("data/import"));
            Files.writeString(home.resolve("data/import/company-realm.json"), realmJson);
            ProcessBuilder builder = new ProcessBuilder(List.of(
                            "sh",
                            home.resolve("bin/kc.sh").toString(),
                            "start-dev",
                            "--import-realm",
                            "--db=dev-mem",
                            "--http-host=127.0.0.1",
                            "--http-port=" + port))
                    .redirectErrorStream(true)
                    .redirectOutput(home.resolve("log").toFile());
            builder.environment().put("JAVA_OPTS_APPEND", "-XX:TieredStopAtLevel=1");
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (!Deadline.in(STARTUP_TIMEOUT).await(this::isReady)) {
            close();
            throw new FleetException("Keycloak did not start: see its log in " + directory);
        }
    }

    public String realmUrl() {
        return realmUrl;
    }

    public void signal(Signal signal) {
        Stream.concat(Stream.of(process.toHandle()), process.descendants()).forEach(each -> signal.sendTo(each.pid()));
    }

    private static Path unpacked(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new FleetException(
                    "Keycloak was not found in " + directory + ": run this test with ./verify to unpack it");
        }
        try (Stream<Path> versions = Files.list(directory)) {
            return versions.filter(Files::isDirectory).findFirst().orElseThrow().toAbsolutePath();
        }
    }

    private boolean isReady() {
        try {
            HttpURLConnection http = (HttpURLConnection) URI.create(realmUrl + "/.well-known/openid-configuration")
                    .toURL()
                    .openConnection();
            http.setReadTimeout(5_000);
            return http.getResponseCode() == 200;
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
