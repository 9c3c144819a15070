package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Rule C1: a standby that appears to stream adopts a new term only if its WAL is part of the primary's history.
@RealCluster
@Tag("agent")
class ReplacedPrimaryTest {

    @Test
    void standbyWithDeadConnectionIsRewoundBeforeItAdoptsTerm(TestCluster cluster) throws IOException {
        TestNode primary = cluster.primary(1);
        TestNode standby = cluster.standby(2);
        Path data = primary.server.dataDirectory();
        Path backup = data.resolveSibling("backup");
        primary.server.run(
                "pg_basebackup", "-d", primary.server.conninfo(), "-D", backup.toString(), "--checkpoint=fast");
        primary.server.execute("CREATE TABLE discarded ()");
        await().atMost(Duration.ofSeconds(60)).until(() -> hasTable(standby, "discarded"));

        // a suspended receiver does not notice that its connection is gone
        long receiver = Long.parseLong(standby.server.query("SELECT pid FROM pg_stat_wal_receiver"));
        Signal.STOP.sendTo(receiver);
        primary.killHost();
        TestDirectories.delete(data);
        Files.move(backup, data);
        primary.startAgent();
        cluster.await(1, beat -> beat.servesAs(Role.STANDBY));
        cluster.unelectable.add(standby.id);
        cluster.promote(1, null);
        cluster.await(2, beat -> !TestCluster.streams(beat) || hasAdoptedSecondTerm(beat));
        assertThat(cluster.last(2).standing().term()).isEqualTo(new Term(1));
        Signal.CONT.sendTo(receiver);

        cluster.await(2, ReplacedPrimaryTest::hasAdoptedSecondTerm);
        assertThat(hasTable(standby, "discarded")).isFalse();
    }

    @Test
    void standbyThatReconnectedAdoptsTermWithoutRepair(TestCluster cluster) {
        TestNode primary = cluster.primary(1);
        TestNode standby = cluster.standby(2);
        standby.killAgent();
        primary.server.killPostmaster();
        cluster.await(1, beat -> beat.servesAs(Role.STANDBY));
        cluster.unelectable.add(standby.id);
        cluster.promote(1, null);
        primary.server.execute("CREATE TABLE kept ()");
        await().atMost(Duration.ofSeconds(60)).until(() -> hasTable(standby, "kept"));

        standby.startAgent();

        cluster.await(2, ReplacedPrimaryTest::hasAdoptedSecondTerm);
        assertThat(standby.log()).contains("Following node 1").doesNotContain("Cloning this node again", "Rejoin");
    }

    private static boolean hasAdoptedSecondTerm(Heartbeat beat) {
        return beat.standing().term().equals(new Term(2));
    }

    private static boolean hasTable(TestNode node, String name) {
        return node.server
                .query("SELECT to_regclass('" + name + "') IS NOT NULL")
                .equals("t");
    }
}
