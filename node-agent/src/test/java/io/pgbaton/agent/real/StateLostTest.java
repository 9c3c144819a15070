package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.TestDirectories;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Rule D2: an agent that finds a server but no state directory.
@RealKafka
@Tag("integration")
class StateLostTest {

    @Test
    void leavesServerAloneUntilViewNamesNewInstallation(KafkaBroker broker) {
        try (TestCluster cluster = new TestCluster(broker)) {
            cluster.primary(1);
            TestNode standby = cluster.standby(2);
            NodeDescribed before = cluster.described(2).orElseThrow();
            assertThat(before.profile().installation()).isNotNull();

            standby.killAgent();
            standby.server.killAll();
            TestDirectories.delete(standby.stateDirectory());
            standby.startAgent();

            Awaitility.await("the new installation ID, once peers find no other agent at this address")
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> cluster.described(2)
                            .map(NodeDescribed::profile)
                            .map(NodeProfile::installation)
                            .filter(now -> !now.equals(before.profile().installation()))
                            .isPresent());
            assertThat(standby.server.isRunning()).isFalse();

            cluster.change(1, 1, new Phase.Steady());
            cluster.await(2, TestCluster::streams);
        }
    }
}
