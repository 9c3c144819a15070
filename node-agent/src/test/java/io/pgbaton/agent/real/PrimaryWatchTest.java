package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Role;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealCluster
@Tag("agent")
class PrimaryWatchTest {

    @Test
    @Tag("features")
    void witnessAndStandbyReportWhetherPrimaryResponds(TestCluster cluster) {
        TestNode primary = cluster.primary(1);
        cluster.standby(2);
        // a standby probes the primary only without grant requests
        cluster.await(2, beat -> beat.sight() == null);
        TestNode witness = cluster.node(3, "witness = true");
        witness.startAgent();

        cluster.await(3, beat -> seesWithin(beat, 2_000));
        assertThat(cluster.last(3).server().role()).isEqualTo(Role.WITNESS);
        assertThat(cluster.described(3).orElseThrow().profile().kind()).isEqualTo(NodeProfile.Kind.WITNESS);
        assertThat(witness.get("/health").statusCode()).isEqualTo(200);
        assertThat(witness.get("/primary").statusCode()).isEqualTo(503);
        assertThat(witness.get("/replica").statusCode()).isEqualTo(503);

        // the agent of a crashed server requests no grants, but responds
        primary.server.killPostmaster();
        cluster.await(2, beat -> seesWithin(beat, 2_000));

        primary.killAgent();
        cluster.await(2, beat -> beat.sight() != null && !seesWithin(beat, 3_000));
        cluster.await(3, beat -> !seesWithin(beat, 3_000));

        // a witness makes no promise in an election
        cluster.change(1, 1, new Phase.Steady());
        cluster.openElection(true);
        cluster.awaitHeartbeats(3, 5);
        assertThat(cluster.promises(cluster.view().term().next()))
                .noneMatch(answer -> answer.node().equals(witness.id));
    }

    @Test
    void witnessWatchesTheAgentAndNotTheServer(TestCluster cluster) {
        TestNode primary = cluster.primary(1);
        cluster.node(2, "witness = true").startAgent();
        cluster.await(2, beat -> seesWithin(beat, 2_000));

        primary.killAgent();

        cluster.await(2, beat -> beat.sight() != null && !seesWithin(beat, 3_000));
    }

    private static boolean seesWithin(Heartbeat beat, long millis) {
        Heartbeat.Sight sight = beat.sight();
        return sight != null
                && sight.primary().equals(new NodeId(1))
                && sight.answeredMillisAgo() != null
                && sight.answeredMillisAgo() < millis;
    }
}
