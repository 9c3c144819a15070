package io.pgbaton.failover.kafka;

import static io.pgbaton.failover.kafka.KafkaProbe.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.instance.FailoverThread;
import io.pgbaton.failover.run.Meters;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.kafka.KafkaEndpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.common.GroupState;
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

    @Test
    void expiredSessionNeedsNoNewTakeover(@TempDir Path directory) throws ExecutionException, InterruptedException {
        AtomicInteger takeovers = new AtomicInteger();
        Meters meters = new Meters() {
            @Override
            public void decided(Duration latency) {}

            @Override
            public void dropped() {}

            @Override
            public void tookOver(Duration took) {
                takeovers.incrementAndGet();
            }
        };
        // a long lease, so that a pause on a busy machine does not restart the service's run
        FailoverRules rules =
                new FailoverRules(Duration.ofSeconds(12), RULES.drift(), RULES.timeouts(), RULES.maximumLag());
        try (KafkaBroker broker = KafkaBroker.startIn(directory.resolve("broker"))) {
            KafkaSettings settings = new KafkaSettings(KafkaEndpoint.plain(broker.bootstrapServers()), 2);
            try (FailoverThread service = InstanceMain.service(settings, rules, meters);
                    Admin admin = Admin.create(settings.admin())) {
                service.start();
                until(service::isReady);
                int before = takeovers.get();

                admin.removeMembersFromConsumerGroup(KafkaSettings.GROUP, new RemoveMembersFromConsumerGroupOptions())
                        .all()
                        .get();
                await().atMost(KafkaProbe.AWAIT_TIMEOUT)
                        .ignoreExceptions()
                        .during(Duration.ofSeconds(2))
                        .until(() -> service.isReady()
                                && admin
                                        .describeConsumerGroups(List.of(KafkaSettings.GROUP))
                                        .all()
                                        .get()
                                        .values()
                                        .stream()
                                        .allMatch(group -> group.groupState() == GroupState.STABLE));

                assertThat(takeovers).hasValue(before);
                assertThat(service.ownership().deciding()).containsExactly(0, 1);
            }
        }
    }
}
