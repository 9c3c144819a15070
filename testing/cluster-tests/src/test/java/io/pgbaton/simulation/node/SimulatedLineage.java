package io.pgbaton.simulation.node;

import io.pgbaton.agent.decide.Lineage;
import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.postgres.DataFiles;
import io.pgbaton.simulation.postgres.Wal;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Maintains the data directory's lineage on the agent's disk (rule R4).
final class SimulatedLineage {

    private final AgentEnvironment env;
    private final SimulatedAgent agent;

    SimulatedLineage(AgentEnvironment env, SimulatedAgent agent) {
        this.env = env;
        this.agent = agent;
    }

    /// Runs before `pg_promote`, so that a promotion that crashes halfway is recorded too.
    void recordAttempt(Term term) {
        Timeline from = own();
        change(known -> known.attempting(term, from));
    }

    void settle() {
        Timeline now = own();
        change(known -> known.resolveAttempt(now));
    }

    /// Runs before the data directory is replaced.
    void forget() {
        change(_ -> Lineage.UNKNOWN);
    }

    void update() {
        boolean standby =
                agent.observed().streams() && agent.log().otherPrimary().isPresent();
        boolean primary = agent.observed().runsAs(Role.PRIMARY) && agent.log().isSelfPrimary();
        if (standby || primary) {
            recordCopy();
        }
    }

    /// Records that the data directory has the history of the view's primary.
    void recordCopy() {
        Timeline now = own();
        change(known -> known.attachedUnder(agent.log().view(), now));
    }

    void recordWritable() {
        if (agent.observed().role() == Role.PRIMARY) {
            Timeline now = own();
            change(known -> known.writableOn(now));
        }
    }

    /// Returns the local timeline that has the same number as the upstream's but a different history, if any.
    Optional<ClusterView.Opened> conflictingTimeline(DataFiles upstream, boolean trusting) {
        Lineage known = env.host().disk().lineage;
        TimelineHistory theirs = history(upstream);
        TimelineHistory ours = history(env.host().server().files());
        Lineage.Comparison kinship = known.compare(agent.log().view().reign().opened(), ours, theirs, trusting);
        if (env.world().mutations().has(Mutation.UNRECORDED_ANCESTOR_CLONED)) {
            kinship = known.opened().stream()
                    .filter(local -> ours.ends().containsKey(local.timeline()) && theirs.has(local.timeline()))
                    .filter(local -> !agent.log().view().reign().opened().contains(local))
                    .<Lineage.Comparison>map(Lineage.Comparison.Different::new)
                    .findFirst()
                    .orElse(kinship);
        }
        if (kinship instanceof Lineage.Comparison.Undetermined untold) {
            boolean skipped = env.world().mutations().has(Mutation.CRASHED_PROMOTION_CLONED)
                    && untold.unexplained()
                    && untold.local().term().isAbove(Term.NONE);
            kinship = untold.resolve(!skipped && isSameWal(theirs, upstream.wal));
        }
        return kinship instanceof Lineage.Comparison.Different(var opened) ? Optional.of(opened) : Optional.empty();
    }

    private boolean isSameWal(TimelineHistory theirs, Wal log) {
        Wal own = env.host().server().files().wal;
        return log.contains(Optional.ofNullable(theirs.ends().get(own()))
                .map(end -> own.until(end.bytes()))
                .orElse(own));
    }

    boolean isInDoubt() {
        Lineage known = env.host().disk().lineage;
        return known.isInDoubt(agent.log().view().reign().opened(), Optional.of(own()));
    }

    static TimelineHistory history(DataFiles files) {
        return new TimelineHistory(new Timeline(files.timeline), files.history);
    }

    private Timeline own() {
        return new Timeline(env.host().server().files().timeline);
    }

    private void change(UnaryOperator<Lineage> change) {
        if (!env.host().disk().full) {
            env.host().disk().lineage = change.apply(env.host().disk().lineage);
        }
    }
}
