package io.pgbaton.failover.kafka;

import static io.pgbaton.failover.kafka.BusProbe.until;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.instance.FailoverThread;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.failover.topic.KafkaSettings;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.kafka.BusAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Kills a dedicated broker and restarts it on the same port.
class BrokerAwayTest {

    private static final FailoverRules RULES = new FailoverRules(
            Duration.ofSeconds(3),
            0.01,
            new FailoverRules.Timeouts(
                    Duration.ofMillis(500), Duration.ofSeconds(20), Duration.ofSeconds(20), Duration.ofSeconds(2)),
            16 << 20);

    @Test
    void brokerOutageCausesNoFailoverAndFailoverWorksAfterward(@TempDir Path folder) {
        try (KafkaBroker broker = KafkaBroker.startIn(folder.resolve("broker"))) {
            KafkaSettings settings = new KafkaSettings(BusAddress.plain(broker.bootstrapServers()), 2);
            try (FailoverThread service = InstanceMain.service(settings, RULES, new InstanceMain.Silent());
                    BusProbe bus = new BusProbe(settings)) {
                service.start();
                until(service::isReady);
                bus.start();
                List<ScriptedAgent> agents = bus.nodes(2);

                broker.kill();
                // longer than a lease, so counting the outage as silence would open an election
                await().atMost(BusProbe.PATIENCE).during(Duration.ofSeconds(8)).until(() -> !broker.isRunning());
                broker.start();
                await().atMost(BusProbe.PATIENCE)
                        .during(Duration.ofSeconds(8))
                        .until(() -> bus.decisions.stream().noneMatch(Decision.Freeze.class::isInstance));
                until(service::isReady);

                agents.get(0).crash();
                until(() -> bus.lastView()
                        .filter(change -> change.view().isPrimary(agents.get(1).node))
                        .isPresent());
            }
        }
    }
}
