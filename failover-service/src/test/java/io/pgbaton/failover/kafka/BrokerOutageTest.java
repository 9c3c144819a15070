package io.pgbaton.failover.kafka;

import static io.pgbaton.failover.kafka.KafkaProbe.until;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.instance.FailoverThread;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.kafka.KafkaEndpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Kills a dedicated broker and restarts it on the same port.
@Tag("integration")
class BrokerOutageTest {

    private static final FailoverRules RULES = new FailoverRules(
            Duration.ofSeconds(3),
            0.01,
            new FailoverRules.Timeouts(
                    Duration.ofMillis(500), Duration.ofSeconds(20), Duration.ofSeconds(20), Duration.ofSeconds(2)),
            16 << 20);

    @Test
    void brokerOutageCausesNoFailoverAndFailoverWorksAfterward(@TempDir Path directory) {
        try (KafkaBroker broker = KafkaBroker.startIn(directory.resolve("broker"))) {
            KafkaSettings settings = new KafkaSettings(KafkaEndpoint.plain(broker.bootstrapServers()), 2);
            try (FailoverThread service = InstanceMain.service(settings, RULES, new InstanceMain.NoOpMeters());
                    KafkaProbe probe = new KafkaProbe(settings)) {
                service.start();
                until(service::isReady);
                probe.start();
                List<ScriptedAgent> agents = probe.nodes(2);

                broker.kill();
                // longer than a lease, so counting the outage as silence would open an election
                await().atMost(KafkaProbe.AWAIT_TIMEOUT)
                        .during(Duration.ofSeconds(8))
                        .until(() -> !broker.isRunning());
                broker.start();
                await().atMost(KafkaProbe.AWAIT_TIMEOUT)
                        .during(Duration.ofSeconds(8))
                        .until(() -> probe.decisions.stream().noneMatch(Decision.Freeze.class::isInstance));
                until(service::isReady);

                agents.get(0).crash();
                until(() -> probe.lastView()
                        .filter(change -> change.view().isPrimary(agents.get(1).node))
                        .isPresent());
            }
        }
    }
}
