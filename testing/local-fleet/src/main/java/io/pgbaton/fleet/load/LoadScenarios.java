package io.pgbaton.fleet.load;

import static io.pgbaton.fleet.load.LoadWaits.await;
import static io.pgbaton.fleet.load.LoadWaits.pause;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.access.ReadinessProbe;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.plan.ServiceKind;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.run.Fleet;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Injects faults into a fleet under load, and measures how the failover service responds.
public final class LoadScenarios implements AutoCloseable {

    static final String LAG = "pgbaton_failover_lag_seconds";
    static final String RECORDS = "pgbaton_failover_records_read_total";

    private static final Duration WARM_UP = Duration.ofSeconds(60);
    private static final Duration SHARED_LOAD = Duration.ofSeconds(20);
    private static final Duration STALL = Duration.ofSeconds(60);
    private static final int SAMPLE_CRASHES = 50;

    /// The scenarios, in the order in which they run. A lost zone does not return.
    public enum Case {
        STEADY,
        REAL,
        CRASH,
        WAITING,
        STORM,
        STALL,
        OVERLOAD,
        TAKEOVER,
        RESTART,
        ZONE,
        EVACUATE
    }

    /// `crashes` is the number of primaries in the storm.
    public record Settings(int clusters, Duration steady, int crashes, boolean monitored) {

        public Settings {
            if (clusters < 1 || crashes < 1 || steady.toSeconds() < 2) {
                throw new FleetException("--clusters and --crashes must be at least 1, and --seconds at least 2");
            }
        }
    }

    private final Fleet fleet;
    private final Settings settings;
    private final LoadFleet load;
    /// The clusters whose primary may still be crashed. The flapping limit would delay a second failover.
    private final Deque<LoadCluster> intact = new ArrayDeque<>();
    private ServiceInstance service = ServiceInstance.first(ServiceKind.FAILOVER);
    private ReadinessProbe probe;

    public LoadScenarios(Fleet fleet, Settings settings) {
        this.fleet = fleet;
        this.settings = settings;
        this.probe = new ReadinessProbe(service, fleet.login());
        this.load = new LoadFleet(fleet, settings.clusters(), settings.monitored());
        load.clusters().stream()
                .filter(cluster -> !cluster.hasPrimaryInFailingZone())
                .forEach(intact::add);
    }

    public RealClusterProbe realCluster() {
        return new RealClusterProbe(fleet, FailoverApi.of(service, fleet.login()));
    }

    /// Permanently stops the services and the simulator. Kafka keeps the whole fleet's records.
    public void stopLoad() {
        fleet.plan().instances().stream()
                .filter(instance -> fleet.process(instance.name()).isPresent())
                .forEach(this::kill);
        load.close();
    }

    public void startLoad() {
        load.start();
        await("the simulated clusters to join", load::haveAllJoined);
        pause(WARM_UP);
    }

    /// Throws a [FleetException] if a wrong node was promoted or the fleet did not recover.
    public void run(Case scenario, LoadReport report) {
        long begin = System.nanoTime();
        long sent = load.kafka().acknowledged();
        long dropped = load.kafka().dropped();
        long needless = count(LoadCluster::hadNeedlessElection);
        load.takeMaxDelay();
        switch (scenario) {
            case STEADY -> steady(settings.steady(), report);
            case REAL -> realCluster().measure(report);
            case CRASH -> crashOneAtATime(report);
            case WAITING -> new WaitingRestart(fleet, load.clusters()).during(() -> crashOneAtATime(report), report);
            case STORM -> reportDecisions(crash(settings.crashes()), report);
            case STALL -> stallKafka(report);
            case OVERLOAD -> overload(report);
            case TAKEOVER -> takeOver(report);
            case RESTART -> {
                restart();
                reportDecisions(crash(SAMPLE_CRASHES), report);
            }
            case EVACUATE -> new LoadEvacuation(fleet, load.clusters()).run(this::restart, report);
            case ZONE -> {
                load.clusters().forEach(LoadCluster::loseZone);
                reportDecisions(
                        load.clusters().stream()
                                .filter(LoadCluster::hasPrimaryInFailingZone)
                                .toList(),
                        report);
            }
        }

        awaitSettled(load.clusters());
        if (scenario != Case.STEADY) {
            awaitCaughtUp();
        }
        double seconds = (System.nanoTime() - begin) / 1e9;
        report.add("all clusters settled after", seconds, "s");
        report.add(
                "elections with a healthy primary", (double) (count(LoadCluster::hadNeedlessElection) - needless), "");
        report.add("simulator sent", (load.kafka().acknowledged() - sent) / seconds, "per second");
        report.add("simulator dropped", (double) (load.kafka().dropped() - dropped), "records");
        report.add("simulator's longest delay", seconds(load.takeMaxDelay()), "s");
        long wrong = count(LoadCluster::hadWrongPromotion);
        if (wrong > 0) {
            throw new FleetException("The wrong node was promoted in " + wrong + " clusters");
        }
    }

    private void steady(Duration duration, LoadReport report) {
        ResourceUsage usage = new ResourceUsage(fleet);
        Deadline.in(duration).pollingEvery(Duration.ofSeconds(1)).await(() -> {
            usage.sample();
            return false;
        });
        usage.report(report);
    }

    private void crashOneAtATime(LoadReport report) {
        List<LoadCluster> crashed = new ArrayList<>();
        while (crashed.size() < SAMPLE_CRASHES) {
            crashed.addAll(crash(1));
            awaitSettled(crashed);
        }
        reportDecisions(crashed, report);
    }

    private void stallKafka(LoadReport report) {
        ProcessId broker = fleet.process(Fleet.brokerName(1)).orElseThrow();
        broker.send(Signal.STOP);
        pause(STALL);
        long outages = load.kafka().outages();
        broker.send(Signal.CONT);
        long resumed = System.nanoTime();
        report.add(
                "simulator reconnected after",
                seconds(await("Kafka to accept records", () -> load.kafka().outages() > outages)),
                "s");
        // these failovers complete only after the claims of all primaries have been read
        pause(LoadCluster.HEARTBEAT);
        List<LoadCluster> crashed = crash(SAMPLE_CRASHES);
        awaitSettled(crashed);
        awaitCaughtUp();
        report.add("caught up after", (System.nanoTime() - resumed) / 1e9, "s");
    }

    private void overload(LoadReport report) {
        new ServiceThrottle(fleet.process(service.name()).orElseThrow(), probe, load.kafka()).run(report);
        report.add("recovered after", seconds(awaitCaughtUp()), "s");
    }

    private void takeOver(LoadReport report) {
        ServiceInstance first = service;
        service = fleet.plan().failovers().getLast();
        probe = new ReadinessProbe(service, fleet.login());
        if (fleet.process(service.name()).isEmpty()) {
            start(service);
        }
        FailoverApi api = FailoverApi.of(service, fleet.login());
        await(
                "the second service to own partitions",
                Duration.ofSeconds(1),
                () -> probe.isReady() && !api.deciding().isEmpty());
        steady(SHARED_LOAD, (what, value, unit) -> report.add("before the kill, " + what, value, unit));
        kill(first);
        reportDecisions(crash(SAMPLE_CRASHES), report);
    }

    private void restart() {
        kill(service);
        start(service);
    }

    private void start(ServiceInstance instance) {
        fleet.start(instance.name(), fleet.programs().service(instance));
    }

    private void kill(ServiceInstance instance) {
        ProcessId process = fleet.process(instance.name()).orElseThrow();
        process.send(Signal.KILL);
        await(instance.name() + " to exit", () -> !process.isAlive());
    }

    private void awaitSettled(List<LoadCluster> clusters) {
        boolean settled = Deadline.in(LoadWaits.TIMEOUT)
                .pollingEvery(Duration.ofMillis(50))
                .await(() -> {
                    load.requireRunning();
                    return clusters.stream().allMatch(LoadCluster::isSettled);
                });
        if (!settled) {
            throw new FleetException("Timed out waiting for clusters to settle, such as "
                    + clusters.stream()
                            .filter(cluster -> !cluster.isSettled())
                            .limit(1)
                            .toList());
        }
    }

    /// Polls slowly, because each request takes CPU time from the service.
    private Duration awaitCaughtUp() {
        return await(
                "the service to catch up",
                Duration.ofMillis(500),
                () -> probe.isReady() && probe.metrics().sum(LAG) < 1);
    }

    private List<LoadCluster> crash(int count) {
        if (intact.size() < count) {
            throw new FleetException("Too few clusters are left for " + count + " more crashes. Increase --clusters.");
        }
        List<LoadCluster> chosen =
                Stream.generate(intact::removeFirst).limit(count).toList();
        chosen.forEach(LoadCluster::crashPrimary);
        return chosen;
    }

    private static void reportDecisions(List<LoadCluster> failed, LoadReport report) {
        await(
                failed.size() + " promote commands",
                () -> failed.stream().allMatch(cluster -> cluster.decidedAfter().isPresent()));
        List<Duration> times = failed.stream()
                .flatMap(cluster -> cluster.decidedAfter().stream())
                .sorted()
                .toList();
        for (int percent : List.of(50, 99, 100)) {
            report.add(
                    "failure to promote command, p" + percent + " of " + times.size(),
                    seconds(times.get(Math.ceilDiv(times.size() * percent, 100) - 1)),
                    "s");
        }
    }

    private long count(Predicate<LoadCluster> condition) {
        return load.clusters().stream().filter(condition).count();
    }

    private static double seconds(Duration duration) {
        return duration.toMillis() / 1e3;
    }

    @Override
    public void close() {
        load.close();
    }
}
