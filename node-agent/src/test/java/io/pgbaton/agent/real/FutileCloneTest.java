package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealKafka
@Tag("integration")
class FutileCloneTest {

    @Test
    void takesNoBaseBackupUntilCauseIsFixed(KafkaBroker broker) throws IOException {
        try (TestCluster cluster = new TestCluster(broker)) {
            TestNode primary = cluster.primary(1);
            TestNode node = cluster.node(2);
            Path otherVersion = RecloneTest.directory(node, "bin");
            Files.setPosixFilePermissions(
                    Files.writeString(otherVersion.resolve("pg_ctl"), "#!/bin/sh\necho 'pg_ctl (PostgreSQL) 99.1'\n"),
                    PosixFilePermissions.fromString("rwxr-xr-x"));
            node.reconfigure("pg_bindir", otherVersion.toString());
            Files.createDirectories(node.stateDirectory());
            // four base backups have failed in term 1, long ago
            Files.writeString(node.stateDirectory().resolve("tried"), "4\n\n1 0 \n");
            node.server.user().own(node.stateDirectory());
            node.startAgent();
            cluster.await(2, beat -> beat.server().state() == ServerState.NO_DATA);

            cluster.decide(new Decision.Clone(
                    cluster.id, cluster.version(), cluster.view().term(), node.id, primary.id));
            awaitFailure(cluster, "the agent has stopped cloning, because 4 base backups");

            node.replaceAgent();
            awaitFailure(cluster, "but pg_bindir has PostgreSQL 99");
            assertThat(node.log()).doesNotContain("Clone progress").containsOnlyOnce("Failed to clone this node");

            node.reconfigure("pg_bindir", node.server.binaries().directory().toString());
            node.replaceAgent();
            cluster.await(2, TestCluster::streams);
        }
    }

    private static void awaitFailure(TestCluster cluster, String text) {
        await(text)
                .atMost(Duration.ofSeconds(60))
                .until(() -> cluster.events(2, EventKind.STANDBY_CLONE).stream()
                        .anyMatch(event -> event.outcome().details().contains(text)));
    }
}
