package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.SlotReaders;
import io.pgbaton.simulation.Violation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Detaches a healthy cluster while hosts go down and return, or freezes the source of a clone. The administrator is
/// truthful, so at most one server may be writable throughout.
public final class ModeChanges {

    private static final Duration LONG = Duration.ofSeconds(90);

    private final SimulatedCluster cluster;
    private final Faults faults;
    private final SimulatedHost primary;
    private final SimulatedHost standby;

    public ModeChanges(SimulatedCluster cluster, Faults faults) {
        this.cluster = cluster;
        this.faults = faults;
        this.primary = cluster.host(cluster.primary());
        this.standby = cluster.chance()
                .of(cluster.hosts().stream().filter(host -> host != primary).toList());
    }

    public void runOne() {
        faults.setPolicy(Map.of("copy_member_slots", "on"));
        run(6, 12);
        cluster.chance()
                .of(List.<Runnable>of(
                        this::standbyMissesDetach,
                        this::primaryReboots,
                        this::primaryIsReplaced,
                        this::primaryMissesDetach,
                        this::sourceFreezes))
                .run();
        cluster.network().heal();
    }

    /// Loses a periodic description, and then the first one of a restarted agent. The request is sent as soon as that
    /// agent's first heartbeat arrives (rule O9).
    public void detachAfterKafkaOutages() {
        int resumed = interruptKafka(11, 19, () -> {});
        if (!cluster.reaches(_ -> hasStandbySent(NodeDescribed.class, resumed), Duration.ofSeconds(5))) {
            throw new Violation("O9: n" + standby.node() + " has not repeated its description after a Kafka outage");
        }
        int restarted = interruptKafka(4, 6, standby.agent().program()::kill);
        cluster.runUntil(_ -> hasStandbySent(Heartbeat.class, restarted), LONG);
        RequestId request = cluster.submit(new Request.DetachCluster());
        run(16, 20);
        if (cluster.kafka().events().from(0, Integer.MAX_VALUE).records().stream()
                .anyMatch(event -> request.equals(event.subject().request())
                        && event.outcome().details().contains("upgrade it first"))) {
            throw new Violation("O9: the restarted agent of n" + standby.node() + " counts as outdated");
        }
        attach(null);
    }

    /// Returns the offset of the first report after the outage.
    private int interruptKafka(long minSeconds, long maxSeconds, Runnable meanwhile) {
        cluster.kafka().up(false);
        meanwhile.run();
        run(minSeconds, maxSeconds);
        cluster.kafka().up(true);
        return cluster.kafka().heartbeats().end();
    }

    private boolean hasStandbySent(Class<? extends Report> kind, int since) {
        return cluster.kafka().heartbeats().from(since, Integer.MAX_VALUE).records().stream()
                .filter(kind::isInstance)
                .anyMatch(report -> switch (report) {
                    case Heartbeat heartbeat -> heartbeat.node().equals(standby.node());
                    case NodeDescribed described -> described.node().equals(standby.node());
                    default -> false;
                });
    }

    private void standbyMissesDetach() {
        standby.powerOff();
        boolean detached = detach();
        standby.boot();
        run(8, 15);
        if (detached) {
            new SlotReaders(cluster).check();
            attach(null);
        }
    }

    private void primaryReboots() {
        if (detach()) {
            primary.powerOff();
            if (cluster.chance().percent(50)) {
                cluster.isolate(primary.node());
            }
            primary.boot();
            run(1, 40);
            cluster.network().heal();
            cluster.runUntil(_ -> primary.server().isWritable(), LONG);
            attach(null);
        }
    }

    private void primaryIsReplaced() {
        if (detach()) {
            primary.powerOff();
            run(1, 5);
            standby.server().promote(standby.server().program().incarnation());
            cluster.runUntil(_ -> standby.server().isWritable(), LONG);
            cluster.invariants().dataReplaced(primary.node());
            boolean attached = cluster.chance().percent(70);
            if (attached) {
                attach(true);
            }
            cluster.isolate(primary.node());
            primary.boot();
            run(25, 40);
            cluster.network().heal();
            if (!attached) {
                attach(null);
            }
        }
    }

    private void primaryMissesDetach() {
        cluster.submit(new Request.DetachCluster());
        cluster.run(Duration.ofNanos(cluster.chance().millis(0, 300)));
        cluster.isolate(primary.node());
        run(40, 50);
        ClusterPolicy.Detached detached = cluster.view().policy().detached();
        if (detached != null && detached.pending() != null) {
            throw new Violation("C3: the request to detach is still pending: " + cluster.condition());
        }
        cluster.network().heal();
        attach(null);
    }

    private void sourceFreezes() {
        new DataDirectories(cluster).discard(standby);
        if (cluster.reaches(_ -> standby.agent().isRebuilding(), LONG)) {
            primary.setSuspended(true);
            run(20, 30);
            if (standby.agent().isRebuilding()
                    && !cluster.reaches(_ -> !standby.agent().isRebuilding(), Duration.ofSeconds(5))
                    && !(cluster.view().isPrimary(primary.node())
                            && cluster.view().phase() instanceof Phase.Steady)) {
                throw new Violation(
                        "R2: n" + standby.node() + " still waits for its frozen source: " + cluster.condition());
            }
            primary.powerOff();
            primary.setSuspended(false);
            primary.boot();
        }
    }

    /// Returns false if the request is refused.
    private boolean detach() {
        cluster.submit(new Request.DetachCluster());
        run(3, 6);
        return cluster.view().policy().detached() != null;
    }

    private void attach(@Nullable Boolean unreachableStopped) {
        for (int attempt = 0; attempt < 10 && cluster.view().policy().detached() != null; attempt++) {
            cluster.submit(new Request.AttachCluster(unreachableStopped));
            run(5, 8);
        }
    }

    private void run(long minSeconds, long maxSeconds) {
        cluster.run(Duration.ofNanos(cluster.chance().millis(minSeconds * 1_000, maxSeconds * 1_000)));
    }
}
