package io.pgbaton.failover.kafka;

import static io.pgbaton.failover.kafka.KafkaProbe.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.failover.instance.FailoverThread;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.BrokerSettings;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Suspends and kills instances that run in separate processes. They do not leave the consumer group, so the group
/// must detect the failure (rule O3).
@Tag("failover")
class OwnerProcessTest {

    private static final int PARTITIONS = 1;

    /// A process and the file to which it prints its partitions.
    private record Instance(Process process, Path log) {

        static Instance start(String bootstrapServers, Path log) throws IOException {
            Process process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx128m",
                            "-XX:+UseSerialGC",
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                            InstanceMain.class.getName(),
                            bootstrapServers,
                            Integer.toString(PARTITIONS))
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            return new Instance(process, log);
        }

        boolean owns() throws IOException {
            return Files.readAllLines(log).stream()
                    .filter(line -> line.startsWith("owns["))
                    .reduce((_, later) -> later)
                    .filter(last -> !last.equals("owns[]"))
                    .isPresent();
        }

        boolean isReady() throws IOException {
            return Files.readAllLines(log).contains("ready");
        }
    }

    @Test
    @RealKafka
    @ExtendWith(WithoutTopics.class)
    void replacesSuspendedAndKilledOwnersWithoutConflictingWrites(KafkaBroker broker, @TempDir Path directory)
            throws IOException {
        List<Process> started = new ArrayList<>();
        try (KafkaProbe probe = new KafkaProbe(InstanceMain.settings(broker, PARTITIONS))) {
            Instance first = Instance.start(broker.bootstrapServers(), directory.resolve("first.log"));
            started.add(first.process());
            until(first::owns);
            Instance second = Instance.start(broker.bootstrapServers(), directory.resolve("second.log"));
            started.add(second.process());
            until(second::isReady);
            probe.start();
            List<ScriptedAgent> agents = probe.nodes(2);
            ScriptedAgent one = agents.get(0);
            ScriptedAgent two = agents.get(1);
            Instance owner = first.owns() ? first : second;
            Instance other = first.owns() ? second : first;

            Signal.STOP.sendTo(owner.process().pid());

            one.crash();
            until(() -> probe.isSteady(2, 1));

            long version = probe.lastView().orElseThrow().view().version();
            one.startAsStandby();
            Signal.CONT.sendTo(owner.process().pid());
            // the resumed instance must detect that it lost the partition and stay passive
            until(() -> !owner.owns() && other.owns());
            until(() -> probe.isSteady(2, 2));
            assertOneWinner(probe, version);

            other.process().destroyForcibly();

            two.crash();
            until(() -> probe.isSteady(1, 1));

        } finally {
            // a running instance would recreate the topics
            started.forEach(process -> process.destroyForcibly().onExit().join());
        }
    }

    /// The session is longer than the test waits, so only a rebalance can remove the dead member.
    @Test
    void replacesOwnerLostWithGroupCoordinatorBeforeSessionExpires(@TempDir Path directory) throws IOException {
        BrokerSettings single = BrokerSettings.single(directory.resolve("broker"), FreePort.next(), FreePort.next());
        Map<String, String> longSession = Map.of("group.min.session.timeout.ms", "600000");
        try (KafkaBroker broker =
                new KafkaBroker(new BrokerSettings(single.directory(), single.self(), single.all(), longSession))) {
            broker.start();
            KafkaSettings settings = InstanceMain.settings(broker, PARTITIONS);
            Instance owner = Instance.start(broker.bootstrapServers(), directory.resolve("owner.log"));
            try (FailoverThread other = InstanceMain.service(settings)) {
                until(owner::owns);
                other.start();
                until(other::isReady);

                owner.process().destroyForcibly();
                broker.kill();
                broker.start();

                until(() -> other.ownership().deciding().size() == PARTITIONS);
            } finally {
                owner.process().destroyForcibly();
            }
        }
    }

    /// Asserts that every view is based on the previous one, which rules out two writers.
    private static void assertOneWinner(KafkaProbe probe, long atLeast) {
        List<Decision.ViewChanged> changes = probe.decisions.stream()
                .filter(Decision.ViewChanged.class::isInstance)
                .map(Decision.ViewChanged.class::cast)
                .toList();
        long version = 0;
        for (Decision.ViewChanged change : changes) {
            assertThat(change.basedOn()).isEqualTo(version);
            assertThat(change.view().version()).isEqualTo(version + 1);
            version++;
        }
        assertThat(version).isGreaterThanOrEqualTo(atLeast);
    }
}
