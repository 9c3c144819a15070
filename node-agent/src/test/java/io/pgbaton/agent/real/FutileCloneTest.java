package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.request.CloneOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealCluster
@Tag("agent")
class FutileCloneTest {

    @Test
    void takesNoBaseBackupUntilCauseIsFixed(TestCluster cluster) throws IOException {
        cluster.primary(1);
        TestNode node = cluster.node(2);
        Path otherVersion = node.createDirectory("bin");
        Files.setPosixFilePermissions(
                Files.writeString(otherVersion.resolve("pg_ctl"), "#!/bin/sh\necho 'pg_ctl (PostgreSQL) 99.1'\n"),
                PosixFilePermissions.fromString("rwxr-xr-x"));
        node.reconfigure("pg_bindir", otherVersion.toString());
        Files.createDirectories(node.stateDirectory());
        // four base backups have failed in term 1, long ago
        Files.writeString(node.stateDirectory().resolve("tried"), "4\n\n1 0 \n");
        node.server.user().own(node.stateDirectory());
        cluster.startClone(node, CloneOptions.NONE);
        cluster.awaitEvent(2, EventKind.STANDBY_CLONE, "the agent has stopped cloning, because 4 base backups");

        node.replaceAgent();
        cluster.awaitEvent(2, EventKind.STANDBY_CLONE, "but pg_bindir has PostgreSQL 99");
        assertThat(node.log()).doesNotContain("Clone progress").containsOnlyOnce("Failed to clone this node");

        node.reconfigure("pg_bindir", node.server.binaries().directory().toString());
        node.replaceAgent();
        cluster.await(2, TestCluster::streams);
    }
}
