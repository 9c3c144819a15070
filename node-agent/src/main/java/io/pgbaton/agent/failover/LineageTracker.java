package io.pgbaton.agent.failover;

import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.decide.Lineage;
import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.state.LineageFile;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Role;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Persists the [Lineage] of the data directory (rule R4). Used only by the control loop thread.
public final class LineageTracker {

    private final LineageFile file;
    private Lineage lineage;

    public LineageTracker(LineageFile file) {
        this.file = file;
        this.lineage = file.read();
    }

    /// Records a promotion before it is requested, so that one that crashes midway is also known.
    public void recordAttempt(Term term, Timeline from) {
        change(current -> current.attempting(term, from));
    }

    public void settle(Timeline now) {
        change(current -> current.resolveAttempt(now));
    }

    /// Called when the data directory has been replaced, before its server may start.
    public void forget() {
        change(_ -> Lineage.UNKNOWN);
    }

    /// Records that the data directory was copied from the view's primary, which is on `timeline`.
    public void recordCopy(ClusterView view, Timeline timeline) {
        change(current -> current.attachedUnder(view, timeline));
    }

    public void update(DecisionLog log, Observation observation) {
        ServerStatus status = observation.status();
        boolean standby = observation.streams() && log.otherPrimary().isPresent();
        boolean primary = observation.runsAs(Role.PRIMARY) && log.isSelfPrimary();
        if (status != null && (standby || primary)) {
            change(current -> current.attachedUnder(log.view(), status.wal().timeline()));
        }
    }

    /// Records a manual promotion: the server accepts writes, or did before it stopped, and this agent did not
    /// promote it. `onDisk` supplies the highest timeline in the data directory.
    public void recordIfWritable(Observation observation, Supplier<Optional<Timeline>> onDisk) {
        if (observation.role() == Role.PRIMARY) {
            Optional.ofNullable(observation.status())
                    .map(status -> status.wal().timeline())
                    .or(onDisk)
                    .ifPresent(now -> change(current -> current.writableOn(now)));
        }
    }

    public Lineage.Comparison compare(
            ClusterView view, TimelineHistory local, TimelineHistory primary, boolean trusting) {
        return lineage.compare(view.reign().opened(), local, primary, trusting);
    }

    public boolean isInDoubt(ClusterView view, Optional<Timeline> onDisk) {
        return lineage.isInDoubt(view.reign().opened(), onDisk);
    }

    private void change(UnaryOperator<Lineage> change) {
        Lineage changed = change.apply(lineage);
        if (!changed.equals(lineage)) {
            file.write(changed);
            lineage = changed;
        }
    }
}
