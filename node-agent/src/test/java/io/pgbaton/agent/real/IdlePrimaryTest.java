package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.fleet.process.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The write probe commits only when it has a reason to suspect a stall.
@RealCluster
@Tag("agent")
class IdlePrimaryTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String NEXT_XID = "SELECT pg_snapshot_xmax(pg_current_snapshot())";

    /// `commit_delay` makes a session sleep while it holds the lock for writing WAL.
    private static final String SLOW_COMMITS = """
        DO $$ BEGIN
            SET application_name = slow; SET commit_delay = 100000; SET commit_siblings = 0;
            LOOP INSERT INTO t VALUES (1); COMMIT; END LOOP;
        END $$""";

    @Test
    void commitsOnlyToConfirmSuspectedStall(TestCluster cluster) throws IOException {
        TestNode node = cluster.primary(1, "write_timeout = 3s");

        Path obstacle = node.server.dataDirectory().resolve("pg_wal/pgsql_tmp_pgbaton_probe");
        String idle = awaitNoTransactions(node);
        await().atMost(TIMEOUT).until(() -> obstacle.toFile().mkdir());
        await("a test commit").atMost(TIMEOUT).until(() -> node.server.query(NEXT_XID), xid -> !xid.equals(idle));
        Files.delete(obstacle);
        assertThat(cluster.events(1, EventKind.SERVER_DOWN)).isEmpty();

        blockWalWrites(node);
        cluster.await(1, beat -> beat.releases(new Term(1)));
        assertThat(cluster.awaitEvent(1, EventKind.SERVER_DOWN).data())
                .containsEntry("reason", Reason.STORAGE_STALLED.name());
    }

    /// Waits for a period of several probes in which no transaction ID is consumed.
    private static String awaitNoTransactions(TestNode node) {
        String[] last = {""};
        await("an idle server")
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(3))
                .until(() -> {
                    String before = last[0];
                    last[0] = node.server.query(NEXT_XID);
                    return last[0].equals(before);
                });
        return last[0];
    }

    /// Suspends a session in the middle of its commit. The disk stays writable.
    private static void blockWalWrites(TestNode node) {
        node.server.execute("CREATE TABLE t (n int)");
        CompletableFuture<Void> _ = CompletableFuture.runAsync(() -> node.server.execute(SLOW_COMMITS));
        long pid = Long.parseLong(await().atMost(TIMEOUT)
                .until(
                        () -> node.server.query("SELECT pid FROM pg_stat_activity WHERE application_name = 'slow'"),
                        found -> !found.isEmpty()));
        await("blocked commits").atMost(TIMEOUT).until(() -> {
            Signal.STOP.sendTo(pid);
            if (!commits(node)) {
                return true;
            }
            Signal.CONT.sendTo(pid);
            return false;
        });
    }

    private static boolean commits(TestNode node) {
        try (Connection connection = DriverManager.getConnection(node.server.jdbcUrl() + "&socketTimeout=20");
                Statement statement = connection.createStatement()) {
            statement.execute("INSERT INTO t VALUES (2)");
            return true;
        } catch (SQLException e) {
            return false;
        }
    }
}
