package io.pgbaton.failover.http;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.failover.instance.FailoverThread;
import io.pgbaton.failover.run.DecisionLoop;
import io.pgbaton.failover.run.Meters;
import io.pgbaton.failover.trace.ChangePhase;
import io.pgbaton.service.HealthGauges;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Publishes the service's metrics to Prometheus.
final class RegistryMeters implements Meters {

    private static final Duration[] BUCKETS = {
        Duration.ofMillis(5),
        Duration.ofMillis(10),
        Duration.ofMillis(25),
        Duration.ofMillis(50),
        Duration.ofMillis(100),
        Duration.ofMillis(250),
        Duration.ofMillis(500),
        Duration.ofSeconds(1),
        Duration.ofMillis(2500),
        Duration.ofSeconds(5),
        Duration.ofSeconds(10),
        Duration.ofSeconds(30),
        Duration.ofMinutes(1)
    };

    private final MeterRegistry registry;
    private final Timer decisions;
    private final Timer takeovers;
    private final Counter dropped;
    private final Counter refused;
    private final Consumer<ClusterEvent> eventListener;

    /// `eventListener` is called on the decision thread for each stored event.
    RegistryMeters(MeterRegistry registry, Consumer<ClusterEvent> eventListener) {
        this.registry = registry;
        this.eventListener = eventListener;
        this.decisions = Timer.builder("pgbaton.failover.decision")
                .description("Time from reading the input of a decision to the end of its transaction")
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
        this.takeovers = Timer.builder("pgbaton.failover.takeover")
                .description("Time from the assignment of a partition until decisions can be made for it")
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
        this.refused = Counter.builder("pgbaton.failover.decisions.refused")
                .description(
                        "Views in the decision log that were ignored because they were not based on the current view")
                .register(registry);
        this.dropped = Counter.builder("pgbaton.failover.transactions.failed")
                .description("Transactions that failed or whose outcome is unknown")
                .register(registry);
        // register at startup, so that Prometheus sees the first increment
        for (EventKind kind : EventKind.values()) {
            resultOf(kind).ifPresent(this::results);
        }
        ChangePhase.NAMES.forEach(this::phase);
        totalDuration();
    }

    private static Optional<String> resultOf(EventKind kind) {
        return switch (kind) {
            case FAILOVER_PROMOTE -> Optional.of("promoted");
            case FAILOVER_ABORTED -> Optional.of("aborted");
            case FAILOVER_REFUSED -> Optional.of("refused");
            case FAILOVER_HALTED -> Optional.of("halted");
            case PROMOTE_ERROR -> Optional.of("promotion_failed");
            case STANDBY_SWITCHOVER -> Optional.of("switched_over");
            default -> Optional.empty();
        };
    }

    void watch(FailoverThread thread) {
        HealthGauges.register(registry, "pgbaton.failover", thread::isReady, thread.kafka());
        Gauge.builder(
                        "pgbaton.failover.clusters",
                        thread,
                        watched -> watched.fleet().map(DecisionLoop::size).orElse(0))
                .description("Clusters known to this service")
                .register(registry);
        Gauge.builder(
                        "pgbaton.failover.partitions.owned",
                        thread,
                        watched -> watched.ownership().deciding().size())
                .description("Partitions that this instance owns")
                .register(registry);
        Gauge.builder(
                        "pgbaton.failover.partitions.undecided",
                        thread,
                        watched -> watched.kafkaStatus().withoutOwner().size())
                .description("Partitions that have had no owner for longer than a lease")
                .register(registry);
        Gauge.builder(
                        "pgbaton.failover.topics.unsafe",
                        thread,
                        watched -> watched.kafkaStatus().unsafe().size())
                .description("Kafka topics whose replication or retention settings are unsafe")
                .register(registry);
        Gauge.builder("pgbaton.failover.clusters.awaiting.restore", thread, FailoverThread::awaitingRestore)
                .description("Clusters whose agents are bound to a term but which have no view in the decision log")
                .register(registry);
        Gauge.builder("pgbaton.failover.lag", thread, watched -> watched.lag().toMillis() / 1e3)
                .baseUnit("seconds")
                .description("How long the oldest unread heartbeat of this instance's partitions has been waiting")
                .register(registry);
        FunctionCounter.builder(
                        "pgbaton.failover.records.read",
                        thread,
                        watched -> watched.decoder().total())
                .description("Kafka records that this instance has decoded")
                .register(registry);
        FunctionCounter.builder(
                        "pgbaton.failover.records.malformed",
                        thread,
                        watched -> watched.decoder().malformed())
                .description("Kafka records that could not be parsed")
                .register(registry);
        FunctionCounter.builder(
                        "pgbaton.failover.records.misplaced",
                        thread,
                        watched -> watched.decoder().misplaced())
                .description("Records whose key, partition and body do not refer to the same cluster")
                .register(registry);
        FunctionCounter.builder(
                        "pgbaton.failover.records.unknown",
                        thread,
                        watched -> watched.decoder().unknown())
                .description("Records of a type that this version does not know")
                .register(registry);
    }

    @Override
    public void decided(Duration latency) {
        decisions.record(latency);
    }

    @Override
    public void refused() {
        refused.increment();
    }

    @Override
    public void eventStored(ClusterEvent event) {
        Optional<EventKind> kind = event.knownKind();
        kind.flatMap(RegistryMeters::resultOf)
                .ifPresent(result -> results(result).increment());
        if (kind.filter(EventKind.FAILOVER_PROMOTE::equals).isPresent()) {
            List<ChangePhase> phases = ChangePhase.of(event);
            phases.forEach(phase -> phase(phase.name()).record(phase.length()));
            phases.stream()
                    .filter(phase -> phase.name().equals(ChangePhase.NAMES.getLast()))
                    .forEach(last -> totalDuration().record(Duration.ofMillis(last.to())));
        }
        eventListener.accept(event);
    }

    private Counter results(String result) {
        return Counter.builder("pgbaton.failover.results")
                .description("Failovers and switchovers, by result")
                .tag("result", result)
                .register(registry);
    }

    private Timer phase(String name) {
        return Timer.builder("pgbaton.failover.phase")
                .description("Duration of a failover phase, from the end of the previous phase")
                .tag("phase", name)
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }

    private Timer totalDuration() {
        return Timer.builder("pgbaton.failover.duration")
                .description(
                        "Time from when the old primary was last known to be writable until the new primary accepts writes")
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }

    @Override
    public void tookOver(Duration took) {
        takeovers.record(took);
    }

    @Override
    public void dropped() {
        dropped.increment();
    }
}
