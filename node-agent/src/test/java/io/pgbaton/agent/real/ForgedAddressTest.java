package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.postgres.FakePostgresServer;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An attacker writes a view with a false address for the primary to Kafka.
@RealKafka
@Tag("agent")
class ForgedAddressTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Test
    void forgedAddressLeaksNoPasswordInjectsNoSettingAndStopsNoHeartbeat(KafkaBroker broker) throws IOException {
        try (TestCluster cluster = new TestCluster(broker);
                FakePostgresServer server = new FakePostgresServer(FakePostgresServer.CLEAR_TEXT)) {
            cluster.primary(1);
            TestNode standby = cluster.node(2);
            standby.usePasswords("*:*:*:*:secret\n");
            cluster.join(standby);

            forge(cluster, 1, "host=127.0.0.1 port=" + server.port() + " options='\\'\nfsync = off\n#' user=evil");
            await().atMost(TIMEOUT).until(() -> server.passwordRequests() > 0);
            forge(cluster, 2, "host=127.0.0.1 port=abc");
            standby.awaitLogged("has no valid host and port");
            cluster.awaitHeartbeats(2, 3);
            assertThat(server.received()).isEmpty();
            assertThat(standby.server.dataDirectory().resolve("postgresql.auto.conf"))
                    .content()
                    .doesNotContain("fsync")
                    .doesNotContain("evil");
        }
    }

    /// Publishes the current view again, `step` versions later, with another address for the primary.
    private static void forge(TestCluster cluster, int step, String conninfo) {
        ClusterView next = cluster.nextView(1, 1, new Phase.Steady()).view();
        List<ClusterView.Member> members = next.members().stream()
                .map(member -> next.isPrimary(member.node()) ? withConninfo(member, conninfo) : member)
                .toList();
        long before = cluster.version() + step - 1;
        ClusterView forged =
                new ClusterView(next.cluster(), before + 1, next.reign(), next.phase(), members, next.policy());
        cluster.decide(new Decision.ViewChanged(forged, before, Reason.NODE_CHANGED, "forged"));
    }

    private static ClusterView.Member withConninfo(ClusterView.Member member, String conninfo) {
        NodeProfile profile = member.profile();
        return new ClusterView.Member(
                member.node(),
                new NodeProfile(
                        profile.name(),
                        profile.kind(),
                        profile.election(),
                        new NodeProfile.Address(conninfo, profile.address().url()),
                        profile.software()),
                member.electable(),
                member.upstream());
    }
}
