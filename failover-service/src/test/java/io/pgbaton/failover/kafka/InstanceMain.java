package io.pgbaton.failover.kafka;

import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.instance.FailoverThread;
import io.pgbaton.failover.run.Meters;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.kafka.KafkaEndpoint;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;

/// Runs one failover service instance in a separate process, for tests that kill or suspend it. It prints its
/// readiness and every change of its partitions to standard output, and exits when standard input is closed.
final class InstanceMain {

    static final FailoverRules RULES = rules(Duration.ofSeconds(2));

    /// For tests that run two failovers in a row without acknowledging the first.
    static final FailoverRules WITHOUT_HOLD = new FailoverRules(
            RULES.lease(),
            RULES.drift(),
            RULES.timeouts(),
            RULES.maximumLag(),
            new FailoverRules.Options(Duration.ZERO, false));

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private InstanceMain() {}

    public static void main(String[] arguments) throws IOException {
        KafkaSettings settings = new KafkaSettings(KafkaEndpoint.plain(arguments[0]), Integer.parseInt(arguments[1]));
        FailoverThread service = service(settings, WITHOUT_HOLD, Meters.NONE);
        service.start();
        Thread.ofPlatform().daemon().start(() -> printStatus(service));
        while (System.in.read() >= 0) {
            // wait for the parent to close the pipe
        }
        Runtime.getRuntime().halt(0);
    }

    static FailoverRules rules(Duration lease) {
        return new FailoverRules(
                lease,
                0.01,
                new FailoverRules.Timeouts(
                        Duration.ofMillis(500), Duration.ofSeconds(20), Duration.ofSeconds(20), Duration.ofSeconds(2)),
                16 << 20);
    }

    static KafkaSettings settings(KafkaBroker broker, int partitions) {
        return new KafkaSettings(KafkaEndpoint.plain(broker.bootstrapServers()), partitions);
    }

    static FailoverThread service(KafkaSettings settings) {
        return service(settings, RULES, Meters.NONE);
    }

    /// Returns a service that has not been started.
    static FailoverThread service(KafkaSettings settings, FailoverRules rules, Meters meters) {
        return new FailoverThread(
                settings,
                rules,
                meters,
                new FailoverThread.Origin(
                        InstantSource.system(), UUID.randomUUID().toString()));
    }

    private static void printStatus(FailoverThread service) {
        List<Integer> printed = List.of(-1);
        boolean ready = false;
        while (true) {
            if (!ready && service.isReady()) {
                ready = true;
                System.out.println("ready");
            }
            List<Integer> owned = service.ownership().deciding();
            if (!owned.equals(printed)) {
                printed = owned;
                System.out.println("owns" + owned);
            }
            try {
                Thread.sleep(POLL_INTERVAL);
            } catch (InterruptedException _) {
                return;
            }
        }
    }
}
