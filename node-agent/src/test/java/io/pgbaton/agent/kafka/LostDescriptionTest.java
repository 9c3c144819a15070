package io.pgbaton.agent.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.AgentFile;
import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.report.HeartbeatPublisher;
import io.pgbaton.agent.report.Reports;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.agent.state.DurableNodeState;
import io.pgbaton.agent.state.LeaseFile;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.agent.state.NodeStateFile;
import io.pgbaton.agent.state.ProcUptime;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.fleet.kafka.BrokerSettings;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.fleet.process.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An agent that starts while Kafka accepts no reports (rule O9).
@Tag("agent")
class LostDescriptionTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    @Test
    void senderReportsTheLossOnceAfterTheNextAcknowledgment() throws IOException {
        BrokerSettings settings = BrokerSettings.single(directory.resolve("kafka"), FreePort.next(), FreePort.next());
        AgentConfig config = config(settings.self().port());
        LeaseState leases = new LeaseState(
                config.timing().leaseRules(),
                new LeaseState.Host(new ProcUptime(), new LeaseFile(directory), "/none"),
                new DurableNodeState(new NodeStateFile(directory)));
        try (KafkaBroker broker = new KafkaBroker(settings);
                AgentProducer producer = AgentProducer.of(config)) {
            broker.start();
            ReportSender sender = new ReportSender(producer, broker.bootstrapServers(), leases);
            HeartbeatPublisher source = publisher(config, sender);
            Thread sending = Thread.ofPlatform().daemon().start(sender);
            try {
                sender.report(source.described());
                sender.report(source.last());
                await().atMost(TIMEOUT).until(() -> sender.failedCount() == 2);
                assertThat(sender.takeLostDescription()).isFalse();

                KafkaTopics.createAll(broker, 1);
                await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(500)).until(() -> {
                    sender.report(source.last());
                    return sender.takeLostDescription();
                });

                assertThat(sender.takeLostDescription()).isFalse();
            } finally {
                sending.interrupt();
            }
        }
    }

    @Test
    void publisherReplacesALostDescriptionWithTheNextHeartbeat() throws IOException {
        List<Report> published = new ArrayList<>();
        HeartbeatPublisher publisher = publisher(config(FreePort.next()), new Reports() {
            @Override
            public void report(Report report) {
                published.add(report);
            }

            @Override
            public boolean takeLostDescription() {
                return true;
            }
        });

        publisher.publish();
        publisher.publish();

        assertThat(published).filteredOn(NodeDescribed.class::isInstance).hasSize(2);
    }

    private AgentConfig config(int brokerPort) throws IOException {
        Path file = Files.writeString(
                directory.resolve("agent.conf"), """
                node_id=2
                node_name=n2
                conninfo='host=localhost port=1 user=pgbaton dbname=postgres'
                data_directory='%s'
                cluster=orders
                bus='127.0.0.1:%d'
                """.formatted(directory.resolve("data"), brokerPort));
        return AgentFile.load(file).config();
    }

    private HeartbeatPublisher publisher(AgentConfig config, Reports reports) {
        DurableNodeState durable = new DurableNodeState(new NodeStateFile(directory));
        DecisionLogState decisions = new DecisionLogState(
                DecisionLog.unread(config.node().cluster(), config.node().id()));
        return new HeartbeatPublisher(
                config,
                new HeartbeatPublisher.Sources(
                        () -> Observation.WITNESS, durable, decisions, "boot-1", new HeartbeatPublisher.Details() {}),
                reports);
    }
}
