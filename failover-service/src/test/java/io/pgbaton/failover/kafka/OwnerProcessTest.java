package io.pgbaton.failover.kafka;

import static io.pgbaton.failover.kafka.BusProbe.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.failover.instance.FailoverThread;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.failover.topic.KafkaSettings;
import io.pgbaton.fleet.kafka.BrokerSettings;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.kafka.BusAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Suspends and kills instances that run in separate processes. They do not leave the consumer group, so the group
/// must detect the failure (rule O3).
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
    void replacesSuspendedAndKilledOwnersWithoutConflictingWrites(@TempDir Path folder)
            throws IOException {
        try (KafkaBroker broker = KafkaBroker.startIn(folder.resolve("broker"))) {
            List<Process> started = new ArrayList<>();
            try (BusProbe bus =
                    new BusProbe(new KafkaSettings(BusAddress.plain(broker.bootstrapServers()), PARTITIONS))) {
                Instance first = Instance.start(broker.bootstrapServers(), folder.resolve("first.log"));
                started.add(first.process());
                until(first::owns);
                Instance second = Instance.start(broker.bootstrapServers(), folder.resolve("second.log"));
                started.add(second.process());
                until(second::isReady);
                bus.start();
                List<ScriptedAgent> agents = bus.nodes(2);
                ScriptedAgent one = agents.get(0);
                ScriptedAgent two = agents.get(1);
                Instance owner = first.owns() ? first : second;
                Instance other = first.owns() ? second : first;

                Signal.STOP.sendTo(owner.process().pid());
                long frozen = System.nanoTime();
                one.crash();
                until(() -> bus.isSteady(2, 1));
                Duration took = Duration.ofNanos(System.nanoTime() - frozen);
                System.out.println("frozen owner: failed over after " + took.toMillis() + " ms");
                long version = bus.lastView().orElseThrow().view().version();
                one.startAsStandby();
                Signal.CONT.sendTo(owner.process().pid());
                // the resumed instance must detect that it lost the partition and stay passive
                until(() -> !owner.owns() && other.owns());
                until(() -> bus.isSteady(2, 2));
                assertOneWinner(bus, version);

                other.process().destroyForcibly();
                long killed = System.nanoTime();
                two.crash();
                until(() -> bus.isSteady(1, 1));
                System.out.println("killed owner: failed over after "
                        + Duration.ofNanos(System.nanoTime() - killed).toMillis() + " ms");
            } finally {
                started.forEach(Process::destroyForcibly);
            }
        }
    }

    /// The session is longer than the test waits, so only a rebalance can remove the dead member.
    @Test
    void replacesOwnerLostWithGroupCoordinatorBeforeSessionExpires(@TempDir Path folder) throws IOException {
        BrokerSettings single = BrokerSettings.single(folder.resolve("broker"), FreePort.next(), FreePort.next());
        Map<String, String> longSession = Map.of("group.min.session.timeout.ms", "600000");
        try (KafkaBroker broker =
                new KafkaBroker(new BrokerSettings(single.folder(), single.self(), single.all(), longSession))) {
            broker.start();
            KafkaSettings settings = new KafkaSettings(BusAddress.plain(broker.bootstrapServers()), PARTITIONS);
            Instance owner = Instance.start(broker.bootstrapServers(), folder.resolve("owner.log"));
            try (FailoverThread other = InstanceMain.service(settings, InstanceMain.RULES, new InstanceMain.Silent())) {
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
    private static void assertOneWinner(BusProbe bus, long atLeast) {
        List<Decision.ViewChanged> changes = bus.decisions.stream()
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
