package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.CloneOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealCluster
@Tag("agent-long")
class ReinitTest {
    @Test
    void replacesHungOrUnstartableStandbyOncePerRequest(TestCluster cluster) throws IOException {
        cluster.primary(1);
        TestNode node = cluster.standby(2, "rejoin_by_clone = off");
        node.server.pause();
        cluster.await(2, beat -> beat.server().state() == ServerState.HUNG);

        requestReinit(cluster, node);
        awaitEvents(cluster, EventKind.STANDBY_CLONE, "Reinitialized from n1", 1);

        node.killHost();
        Files.delete(node.server.dataDirectory().resolve("pg_twophase"));
        node.startAgent();
        awaitEvents(cluster, EventKind.NODE_REJOIN, "pg_twophase.*pgbaton node reinit", 1);

        requestReinit(cluster, node);
        awaitEvents(cluster, EventKind.STANDBY_CLONE, "Reinitialized from n1", 2);
    }

    @Test
    void reportsRecoveryThatFailsAfterEveryStart(TestCluster cluster) throws IOException {
        TestNode primary = cluster.primary(1);
        TestNode node = cluster.standby(2);
        Path location = primary.createDirectory("space");
        node.server.execute("SELECT pg_wal_replay_pause()");
        primary.server.execute("CREATE TABLESPACE space LOCATION '" + location + "'");
        primary.server.execute("DROP TABLESPACE space");
        Files.delete(location);

        node.server.execute("SELECT pg_wal_replay_resume()");

        awaitEvents(cluster, EventKind.NODE_REJOIN, "does not exist.*pgbaton node reinit", 1);
    }

    @Test
    void keepsOldDataIfAgentOrPrimaryIsLostDuringCopy(TestCluster cluster) {
        TestNode primary = cluster.primary(1);
        primary.server.execute("CREATE TABLE kept AS SELECT 1 AS n");
        TestNode node = cluster.standby(2);
        node.configure("pg_basebackup_options = '--max-rate=100k'");
        node.killAgent();
        node.startAgent();
        cluster.change(1, 1, new Phase.Steady());
        cluster.await(2, beat -> beat.standing().view() == cluster.version());

        requestReinit(cluster, node);
        cluster.await(2, beat -> beat.server().copying() != null);
        node.killAgent();
        node.startAgent();
        awaitEvents(cluster, EventKind.STANDBY_CLONE, "agent was restarted.*data is unchanged", 1);
        cluster.await(2, TestCluster::streams);

        requestReinit(cluster, node);
        cluster.await(2, beat -> beat.server().copying() != null);
        primary.killAgent();
        primary.server.pause();
        new PrimaryChanges(cluster).promote(node, null, null);

        awaitEvents(cluster, EventKind.STANDBY_CLONE, "a failover.*data is unchanged", 1);
        assertThat(node.server.query("SELECT n FROM kept")).isEqualTo("1");
    }

    @Test
    void continuesThroughElectionThatKeepsThePrimary(TestCluster cluster) {
        cluster.primary(1);
        TestNode node = cluster.standby(2);
        node.configure("pg_basebackup_options = '--max-rate=3M'");
        node.killAgent();
        node.startAgent();
        cluster.change(1, 1, new Phase.Steady());
        cluster.await(2, beat -> beat.standing().view() == cluster.version());
        requestReinit(cluster, node);
        cluster.await(2, beat -> beat.server().copying() != null);

        cluster.change(1, 1, new Phase.Freezing(new Term(2), Reason.PRIMARY_SILENT, false, null));
        cluster.await(2, beat -> beat.server().state() == ServerState.RUNNING);
        cluster.change(1, 1, new Phase.Steady());

        awaitEvents(cluster, EventKind.STANDBY_CLONE, "Reinitialized from n1", 1);
    }

    static void requestReinit(TestCluster cluster, TestNode node) {
        cluster.decide(new Decision.Clone(
                cluster.id,
                cluster.version(),
                cluster.view().term(),
                node.id,
                new NodeId(1),
                CloneOptions.NONE.replacing(true),
                new RequestId(UUID.randomUUID().toString())));
    }

    private static void awaitEvents(TestCluster cluster, EventKind kind, String pattern, int count) {
        await(pattern)
                .atMost(Duration.ofSeconds(90))
                .untilAsserted(() -> assertThat(cluster.events(2, kind))
                        .filteredOn(event -> event.outcome().details().matches(".*" + pattern + ".*"))
                        .hasSizeGreaterThanOrEqualTo(count));
    }
}
