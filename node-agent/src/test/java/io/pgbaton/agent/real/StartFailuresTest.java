package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Every failed start ends in a repair, or in one event that has the error of that attempt.
@RealCluster
@Tag("agent")
class StartFailuresTest {

    @Test
    void repairsWhatAPowerLossLeaves(TestCluster cluster) throws IOException {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2);
        Path data = second.server.dataDirectory();
        Path socketLock = data.resolveSibling(".s.PGSQL." + second.server.port() + ".lock");

        // The last is the PID of another server on this host.
        for (String content : List.of("", "\0".repeat(80), first.postmasterPid() + "\n")) {
            second.killHost();
            Files.writeString(data.resolve("postmaster.pid"), content);
            Files.writeString(socketLock, content);
            second.startAgent();
            second.awaitValue("SELECT status FROM pg_stat_wal_receiver", "streaming");
        }
        assertThat(cluster.events(2, EventKind.NODE_REJOIN)).isEmpty();

        second.killHost();
        Files.write(data.resolve("global/pg_control"), new byte[0]);
        second.startAgent();
        cluster.awaitEvent(2, EventKind.NODE_REJOIN, "pg_control");
        second.awaitValue("SELECT status FROM pg_stat_wal_receiver", "streaming");

        Files.delete(first.server.dataDirectory().resolve("global/pg_control"));
        cluster.crashPostmaster(first);
        cluster.freeze(second);
        cluster.promote(2, null);
        cluster.awaitFollowing(1);
    }

    @Test
    void reportsTheCurrentErrorWithItsRemedy(TestCluster cluster) throws IOException {
        cluster.primary(1);
        TestNode second = cluster.standby(2);
        Path data = second.server.dataDirectory();
        second.server.execute("ALTER SYSTEM SET logging_collector = on");
        second.server.killPostmaster();
        second.awaitValue("SHOW logging_collector", "on");

        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxrwxrwx"));
        second.server.killPostmaster();

        assertThat(cluster.awaitEvent(2, EventKind.NODE_REJOIN).details())
                .contains("has invalid permissions", "chmod")
                .doesNotContain("reinit");
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwx------"));
        second.awaitValue("SELECT status FROM pg_stat_wal_receiver", "streaming");
    }
}
