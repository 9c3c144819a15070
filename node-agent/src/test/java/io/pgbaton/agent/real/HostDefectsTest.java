package io.pgbaton.agent.real;

import static io.pgbaton.contracts.report.Defect.Impact.CLIENTS;
import static io.pgbaton.contracts.report.Defect.Impact.WARNING;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.agent.tls.FleetCertificates;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Defects that need a node with its own volumes, credentials or cluster.
@RealKafka
@Tag("agent")
class HostDefectsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Path directory = TestDirectories.temporary("exhausted");
    private final List<Path> volumes = new ArrayList<>();

    @AfterEach
    void tearDown() {
        volumes.forEach(volume -> ExternalCommand.run(TIMEOUT, List.of("umount", "--lazy", volume.toString())));
        TestDirectories.delete(directory);
    }

    @Test
    void volumesFillUp(KafkaBroker broker) throws IOException {
        Path state = mount("state");
        Path wal = mount("wal");
        try (TestCluster cluster = new TestCluster(broker)) {
            TestNode node = cluster.node(1, "state_directory = '" + state.resolve("agent") + "'");
            node.server.initdb();
            Path link = node.server.dataDirectory().resolve("pg_wal");
            ExternalCommand.run(TIMEOUT, List.of("mv", link.toString(), wal.toString()));
            Files.createSymbolicLink(link, wal.resolve("pg_wal"));
            Inspection inspection = new Inspection(cluster, cluster.firstPrimary(node));

            for (Path volume : volumes) {
                String check = volume.equals(state) ? "state_volume" : "data_volume";
                inspection.awaitFit();
                fill(volume, 12 << 20);
                inspection.awaitDefect(check, WARNING, "has little disk space left");
                fill(volume, 2 << 20);
                inspection.awaitDefect(check, CLIENTS, "has almost no disk space left");
                Files.delete(volume.resolve("filler"));
            }
        }
    }

    @Test
    void agentCertificateIsAboutToExpire(KafkaBroker broker) {
        try (TestCluster cluster = new TestCluster(broker)) {
            CredentialsDirectory own =
                    FleetCertificates.in(directory, "prod").node(cluster.id.name(), 1, Duration.ofHours(2));
            OsUser.forServers().own(directory);
            TestNode node = cluster.primary(
                    1,
                    "credentials = '" + own.path() + "'",
                    "kafka.security.protocol = PLAINTEXT",
                    "signatures = off",
                    "peer_sslmode = disable");

            new Inspection(cluster, node).awaitDefect("agent_certificate", WARNING, "certificate that expires at");
        }
    }

    @Test
    void comparisonWithUnreachablePrimaryIsUnknown(KafkaBroker broker) {
        try (TestCluster cluster = new TestCluster(broker)) {
            TestNode primary = cluster.primary(1);
            Inspection standby = new Inspection(cluster, cluster.standby(2));
            standby.awaitFit();

            primary.killAgent();

            standby.awaitDefect("unknown", WARNING, "the agent of n1 is unavailable");
        }
    }

    private Path mount(String name) throws IOException {
        Path volume = Files.createDirectory(directory.resolve(name));
        List<String> command = List.of("mount", "-t", "tmpfs", "-o", "size=160m", "pgbaton", volume.toString());
        assumeTrue(ExternalCommand.tryToRun(TIMEOUT, command).status() == 0, "mounting a file system needs root");
        volumes.add(volume);
        OsUser.forServers().own(directory);
        return volume;
    }

    private static void fill(Path volume, long free) {
        Path filler = volume.resolve("filler");
        long size = filler.toFile().length() + volume.toFile().getUsableSpace() - free;
        ExternalCommand.run(TIMEOUT, List.of("fallocate", "-l", Long.toString(size), filler.toString()));
    }
}
