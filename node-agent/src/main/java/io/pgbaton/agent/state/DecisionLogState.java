package io.pgbaton.agent.state;

import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.decide.OfflineRules;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Term;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The decision log as read so far, shared between threads. `urgency` increases with each new command for this
/// node, so that a waiting move can yield.
public final class DecisionLogState {

    private volatile DecisionLog log;
    private volatile long urgency;
    private volatile boolean caughtUp;
    private volatile @Nullable Term votesFrom;
    private volatile @Nullable ClusterView provisional;
    private final long startedAt = System.nanoTime();
    private long serveReadAt;

    public DecisionLogState(DecisionLog log) {
        this.log = log;
    }

    public synchronized void read(Decision decision) {
        DecisionLog before = log();
        log = log.read(decision);
        ClusterView accepted = provisional;
        if (accepted != null && log.view().term().isAtLeast(accepted.term())) {
            provisional = null;
        }
        if (decision instanceof Decision.Serve) {
            serveReadAt = System.nanoTime();
        }
        noteUrgency(before);
    }

    /// Acts on `view` until the decision log has reached its term (rule T1).
    public synchronized void accept(ClusterView view) {
        if (view.term().isAbove(log.view().term())) {
            DecisionLog before = log();
            provisional = view;
            noteUrgency(before);
        }
    }

    private synchronized void noteUrgency(DecisionLog before) {
        DecisionLog after = log();
        if (!Objects.equals(before.orders(), after.orders())
                || !before.view().term().equals(after.view().term())
                || !before.view().primary().equals(after.view().primary())) {
            urgency = urgency + 1;
        }
    }

    /// Records that the reader has reached the end that the decision log had at startup (rule R1). A one-time action
    /// read before then is dropped, unless it names `boot`, this agent process.
    public void caughtUp(String boot) {
        if (!caughtUp) {
            Decision.Serve serve = log.orders().serve();
            if (serve != null && !boot.equals(serve.service().boot())) {
                served(serve);
            }
            Decision.Clone reinit = log.orders().reinit();
            if (reinit != null && !boot.equals(reinit.boot())) {
                var _ = takeReinit();
            }
            votesFrom = log.lowestVotableTerm();
        }
        caughtUp = true;
    }

    /// Whether this node's grant for `term` counts toward a majority (rule L8).
    public boolean votesFor(Term term) {
        Term lowest = votesFrom;
        return lowest != null && term.isAtLeast(lowest);
    }

    /// Records that the decision log has lost the view that was read from it (rule O6).
    public synchronized void markLost() {
        log = log.markedLost();
    }

    public synchronized void served(Decision.Serve done) {
        log = log.served(done);
    }

    /// Removes and returns the pending reinitialization.
    public synchronized Optional<Decision.Clone> takeReinit() {
        Optional<Decision.Clone> pending = Optional.ofNullable(log.orders().reinit());
        log = log.withoutReinit();
        return pending;
    }

    /// Returns the pending one-time action if it was read more than `age` ago.
    public synchronized Optional<Decision.Serve> serveOlderThan(Duration age) {
        return Optional.ofNullable(log.orders().serve()).filter(_ -> System.nanoTime() - serveReadAt > age.toNanos());
    }

    /// Whether the node may act on [#log].
    public boolean isCaughtUp() {
        return caughtUp || (provisional != null && isOffline());
    }

    /// Whether this agent has been unable to read the decision log since its start.
    public boolean isOffline() {
        return !caughtUp && (System.nanoTime() - startedAt) / 1_000_000 >= OfflineRules.KAFKA_TIMEOUT_MILLIS;
    }

    /// Whether the node has read the decision log, or has stopped waiting for it.
    public boolean isSettled() {
        return caughtUp || isOffline();
    }

    public DecisionLog log() {
        ClusterView accepted = provisional;
        return accepted == null ? log : log.under(accepted);
    }

    public long urgency() {
        return urgency;
    }
}
