package io.pgbaton.failover.kafka;

import static io.pgbaton.failover.kafka.KafkaProbe.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.instance.FailoverThread;
import io.pgbaton.failover.run.Meters;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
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
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The service loses its broker or its consumer group session.
@Tag("failover")
class BrokerOutageTest {

    @Test
    void brokerOutageCausesNoFailoverAndFailoverWorksAfterward(@TempDir Path directory) {
        try (KafkaBroker broker = KafkaBroker.startIn(directory.resolve("broker"))) {
            KafkaSettings settings = InstanceMain.settings(broker, 2);
            try (FailoverThread service =
                            InstanceMain.service(settings, InstanceMain.rules(Duration.ofSeconds(3)), Meters.NONE);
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
    @RealKafka
    @ExtendWith(WithoutTopics.class)
    void expiredSessionNeedsNoNewTakeover(KafkaBroker broker) throws ExecutionException, InterruptedException {
        AtomicInteger takeovers = new AtomicInteger();
        Meters meters = new Meters() {
            @Override
            public void tookOver(Duration took) {
                takeovers.incrementAndGet();
            }
        };
        // a long lease, so that a pause on a busy machine does not restart the service's run
        FailoverRules rules = InstanceMain.rules(Duration.ofSeconds(12));
        KafkaSettings settings = InstanceMain.settings(broker, 2);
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
                            && admin.describeConsumerGroups(List.of(KafkaSettings.GROUP)).all().get().values().stream()
                                    .allMatch(group -> group.groupState() == GroupState.STABLE));

            assertThat(takeovers).hasValue(before);
            assertThat(service.ownership().deciding()).containsExactly(0, 1);
        }
    }
}
