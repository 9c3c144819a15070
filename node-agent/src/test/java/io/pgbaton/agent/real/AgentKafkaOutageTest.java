package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("agent")
class AgentKafkaOutageTest {

    @Test
    void agentRestartedDuringOutageKeepsLeaseThroughPeers() throws IOException {
        Path directory = TestDirectories.temporary("kafka-away");
        try (KafkaBroker broker = KafkaBroker.startIn(directory);
                TestCluster cluster = new TestCluster(broker)) {
            TestNode first = cluster.primary(1, "lease = 12s");
            cluster.standby(2, "lease = 12s");
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> first.get("/api/v1/node").body().matches("(?s).*\"peerMillis\":[1-9].*"));
            broker.kill();
            first.killAgent();
            first.startAgent();

            // Rules V1 and V2: the agent cannot read its view, but still knows its followers.
            long before = first.leaseDeadline("peer");
            assertThat(before).isPositive();
            await().atMost(Duration.ofSeconds(60)).until(() -> first.leaseDeadline("peer") > before + 13_000);
            first.server.execute("CREATE TABLE t AS SELECT 1 AS n");
            assertThat(first.log())
                    .contains("Resuming the lease of term 1")
                    .doesNotContain("Fencing this node up to term 1");
        }
    }

    @Test
    @Tag("agent-long")
    void resumesHeartbeatsAndLosesNoEventAfterOutage() {
        Path directory = TestDirectories.temporary("kafka-away");
        try (KafkaBroker broker = KafkaBroker.startIn(directory);
                TestCluster cluster = new TestCluster(broker)) {
            broker.kill();
            TestNode early = cluster.node(2, "peer_listen = '0.0.0.0:" + FreePort.next() + "'", "insecure = yes");
            early.startAgent();
            early.awaitLogged("Waiting for Kafka at ");
            broker.start();

            TestNode first = cluster.primary(1);
            broker.kill();
            first.server.execute("CREATE TABLE t AS SELECT 1 AS n");
            first.server.killPostmaster();
            first.awaitLogged("Fencing this node up to term 1");
            broker.start();

            cluster.await(1, beat -> beat.releases(new Term(1)) && beat.servesAs(Role.STANDBY));
            assertThat(cluster.awaitEvent(1, EventKind.NODE_FENCED).successful())
                    .isTrue();
            cluster.awaitEvent(2, EventKind.AGENT_START);
            assertThat(cluster.awaitEvent(2, EventKind.CONFIG_INSECURE).details())
                    .startsWith("This agent listens on 0.0.0.0:");
        }
    }
}
