package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.fleet.Obstacle;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.Violation;
import io.pgbaton.simulation.kafka.SignatureFilter;
import io.pgbaton.simulation.kafka.SimulatedTopic;
import io.pgbaton.simulation.node.SimulatedWitness;
import io.pgbaton.simulation.runtime.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Loses the primary under faults that last, and checks the cluster's obstacle after 30 s without a primary (rule
/// F14). The operator knows only that obstacle, and does exactly what it suggests.
public final class Standstill {

    private static final Duration WITHOUT_PRIMARY = Duration.ofSeconds(30);
    private static final Duration BOUND = Duration.ofSeconds(150);
    private static final Duration REPORT_DELAY = Duration.ofSeconds(25);

    private static final int MAX_STEPS = 4;

    private final SimulatedCluster cluster;
    private final SeededRandom chance;
    private final SignatureFilter signatures;
    private final Set<SimulatedHost> unreachable = new LinkedHashSet<>();
    private final List<ClusterEvent> newestFirst = new ArrayList<>();
    private int eventsRead;
    private long viewSeen;
    private long viewSeenAt;

    public Standstill(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.chance = cluster.chance();
        this.signatures = cluster.kafka().signatureFilter(cluster.kafka().events());
        this.eventsRead = cluster.kafka().events().end();
    }

    public void run() {
        losePrimary();
        // A hold hides the result of the election, and a node that was started can turn out to lack WAL.
        for (int step = 0; staysWithoutPrimary(); step++) {
            Obstacle obstacle = current().orElseThrow(() -> violation("no obstacle is reported"));
            cluster.trace("operator reads: " + obstacle.describe());
            boolean reveals = obstacle.reason() == Reason.PAUSED
                    || obstacle.reason() == Reason.FAILED_OVER_LATELY
                    || "systemctl start pgbaton-agent".equals(obstacle.command());
            Term term = cluster.view().term();
            if (!obstacle.automatic()) {
                execute(Objects.requireNonNull(obstacle.command()));
            }
            if ((!reveals || step == MAX_STEPS)
                    && !cluster.reaches(_ -> hasPrimary(), BOUND)
                    && (step == MAX_STEPS || !hasFailedPromotionSince(obstacle, term))) {
                throw violation("there is no primary after \"" + obstacle.describe() + "\"");
            }
        }
        restoreHosts();
        repairHooks();
        cluster.witnesses().forEach(SimulatedWitness::start);
        cluster.submit(new Request.Resume());
    }

    private boolean staysWithoutPrimary() {
        cluster.reaches(_ -> observe(), WITHOUT_PRIMARY);
        cluster.reaches(_ -> observe() || current().isPresent() || !isStepInProgress(), BOUND);
        return !hasPrimary();
    }

    /// Records when the view changed, and returns whether there is a primary.
    private boolean observe() {
        if (cluster.view().version() != viewSeen) {
            viewSeen = cluster.view().version();
            viewSeenAt = cluster.scheduler().now();
        }
        return hasPrimary();
    }

    /// The service has no obstacle to report before the lease has ended, at the start of an election and during a
    /// promotion. The monitor shows these steps as being in progress, so they must end in a primary or in a report.
    private boolean isStepInProgress() {
        long lease = cluster.view().policy().overrides().longestLeaseMillis(0);
        Duration age = Duration.ofNanos(cluster.scheduler().now() - viewSeenAt);
        return cluster.view().phase() instanceof Phase.Promoting || age.compareTo(REPORT_DELAY.plusMillis(lease)) < 0;
    }

    private void losePrimary() {
        SimulatedHost primary = cluster.host(cluster.primary());
        List<SimulatedHost> standbys =
                cluster.hosts().stream().filter(host -> host != primary).toList();
        if (chance.percent(15)) {
            cluster.submit(new Request.Pause("maintenance", null));
        }
        for (SimulatedHost standby : standbys) {
            if (chance.percent(35)) {
                lose(standby);
            } else if (chance.percent(30)) {
                cluster.network().cut(primary.address(), standby.address());
            }
        }
        standbys.forEach(host -> host.disk().prePromoteSucceeds = chance.percent(85));
        cluster.witnesses().stream().filter(_ -> chance.percent(30)).forEach(SimulatedWitness::stop);
        runFor(0, 25_000);
        cluster.trace("primary lost");
        primary.keepOff();
        unreachable.add(primary);
        standbys.stream().filter(_ -> chance.percent(25)).forEach(this::lose);
        runFor(0, 15_000);
        for (SimulatedHost standby : standbys) {
            if (chance.percent(40) && unreachable.remove(standby)) {
                cluster.heal(standby.node());
                standby.release();
            }
        }
        if (chance.percent(15) && !hasPrimary()) {
            SimulatedHost named = chance.of(standbys);
            cluster.submit(new Request.AcceptLoss(named.node()));
            runFor(0, 100);
            named.keepOff();
            unreachable.add(named);
        }
        if (chance.percent(20)) {
            cluster.services().restartAll();
        }
    }

    private void lose(SimulatedHost host) {
        unreachable.add(host);
        if (chance.percent(70)) {
            host.keepOff();
        } else {
            cluster.isolate(host.node());
        }
    }

    private Optional<Obstacle> current() {
        SimulatedTopic.Batch<ClusterEvent> more = cluster.kafka().events().from(eventsRead, Integer.MAX_VALUE);
        eventsRead = more.next();
        for (ClusterEvent event : signatures.of(more)) {
            boolean repeated = event.knownKind().equals(Optional.of(EventKind.FAILOVER_REFUSED))
                    && newestFirst.stream().anyMatch(Obstacle::isChangedBy);
            if (!repeated || !cluster.settings().mutations().contains(Mutation.OBSTACLE_REPORTED_ONCE)) {
                newestFirst.addFirst(event);
            }
        }
        return Obstacle.reportedFor(cluster.view(), newestFirst);
    }

    private void execute(String command) {
        switch (command) {
            case "pgbaton service unpause orders" -> cluster.submit(new Request.Resume());
            case "pgbaton cluster acknowledge orders" -> cluster.submit(new Request.Acknowledge());
            case "pgbaton cluster accept-loss orders" -> cluster.submit(new Request.AcceptLoss(null));
            case "pgbaton cluster accept-loss orders --unreachable-stopped" -> {
                unreachable.forEach(SimulatedHost::keepOff);
                cluster.submit(new Request.AcceptLoss(null, true));
            }
            case "systemctl start pgbaton-agent" -> restoreHosts();
            // The events name the hook that has failed.
            case "pgbaton cluster event orders" -> repairHooks();
            default -> throw violation("`" + command + "` cannot produce a primary");
        }
    }

    private void repairHooks() {
        cluster.hosts().forEach(host -> host.disk().prePromoteSucceeds = null);
    }

    /// No rule can know in advance that a promotion will fail.
    private boolean hasFailedPromotionSince(Obstacle before, Term term) {
        return before.reason() != Reason.PROMOTION_TIMED_OUT
                && cluster.view().term().isAbove(term)
                && current().filter(now -> !now.automatic()).isPresent();
    }

    private void restoreHosts() {
        cluster.network().heal();
        unreachable.forEach(SimulatedHost::release);
        unreachable.clear();
    }

    private boolean hasPrimary() {
        return cluster.hosts().stream().anyMatch(host -> host.server().isWritable());
    }

    private Violation violation(String problem) {
        return new Violation("F14: " + problem + ": " + cluster.condition());
    }

    private void runFor(int minMillis, int maxMillis) {
        cluster.run(Duration.ofNanos(chance.millis(minMillis, maxMillis)));
    }
}
