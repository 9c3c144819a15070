package io.pgbaton.simulation;

import io.pgbaton.agent.decide.PromotionStep;
import io.pgbaton.agent.decide.Repair;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.simulation.postgres.DataFiles;
import io.pgbaton.simulation.postgres.SimulatedPostgres;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/// Checks that pgbaton destroys no useful work: it stops no candidate that is replaying WAL for a timeout (rule F9),
/// and it rebuilds no standby that could have followed the primary (rule R2).
final class WastedWork {

    /// Long enough for the agent and the failover service to have seen the progress.
    private static final long EVIDENT_NANOS = Duration.ofSeconds(7).toNanos();

    private final Set<NodeId> outdated = new HashSet<>();
    private boolean timedOutByService;
    private long clones;

    long clones() {
        return clones;
    }

    /// An agent whose state and data differ in age cannot prove the origin of its timeline, and may clone (rule R4).
    void stateOutdated(NodeId node) {
        outdated.add(node);
    }

    void decided(Decision.ViewChanged changed) {
        timedOutByService = changed.explanation().contains(Reason.PROMOTION_TIMED_OUT.meaning());
    }

    void abandoning(SimulatedPostgres candidate, PromotionStep.Abandon step) {
        boolean timedOut = timedOutByService || step.reason().contains("promote_check_timeout");
        if (timedOut && candidate.isUp() && candidate.replay().advancingNanos() >= EVIDENT_NANOS) {
            throw new Violation("F9: n" + candidate.node() + " is stopped while its replay advances: " + step.reason());
        }
    }

    void repairing(SimulatedPostgres standby, SimulatedPostgres primary, Repair repair) {
        clones += repair instanceof Repair.Reclone ? 1 : 0;
        DataFiles files = standby.files();
        boolean recloned = repair instanceof Repair.Reclone && !outdated.contains(standby.node());
        if ((recloned || repair instanceof Repair.Rewind)
                && primary.isWritable()
                && !files.lacksWal()
                && primary.files().wal.contains(files.wal)
                && primary.serves(files.wal)) {
            throw new Violation(
                    "R2: n" + standby.node() + " could follow n" + primary.node() + ", but its agent chose " + repair);
        }
    }
}
