package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.text.Traceparent;
import io.pgbaton.failover.evidence.MonotonicTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Collects the parts of one decision. Commands are based on the view of the same decision, so they get their
/// version last.
public final class DecisionBuilder {

    private final Situation situation;
    private final List<LongFunction<Decision>> commands = new ArrayList<>();
    private final List<EventDraft> eventDrafts = new ArrayList<>();
    private final Map<Milestone, MonotonicTime> marked = new HashMap<>();
    private final Set<Milestone> cleared = new HashSet<>();
    private final Map<String, String> facts = new HashMap<>();
    private final Set<RequestId> settled = new HashSet<>();
    private ClusterPolicy policy;
    private Decision.@Nullable ViewChanged change;
    private @Nullable NodeId barrier;
    private @Nullable Explanation explained;
    private @Nullable Blockage blockage;

    public DecisionBuilder(Situation situation) {
        this.situation = situation;
        this.policy = situation.view().policy();
    }

    /// Sets the policy of the next view. Call it before the method that changes the view.
    public void setPolicy(ClusterPolicy next) {
        policy = next;
    }

    public boolean hasChange() {
        return change != null;
    }

    public void change(ClusterView.Reign reign, Phase phase, List<ClusterView.Member> members, Justification why) {
        ClusterView view = situation.view();
        String trace = nextTrace(view, phase);
        ClusterPolicy terms =
                phase instanceof Phase.Steady ? LeaseTermsUpdate.standaloneIfAlone(policy, reign, members) : policy;
        ClusterView next = new ClusterView(view.cluster(), view.version() + 1, reign, phase, members, terms, trace);
        change = new Decision.ViewChanged(next, view.version(), why.reason(), why.explanation());
    }

    /// Writes the current view again, unchanged.
    public void rewriteView(Justification why) {
        write(situation.view(), why);
    }

    /// Writes `view` under its own version. Only a reader that has no view accepts it (rules O5, O6).
    public void write(ClusterView view, Justification why) {
        change = new Decision.ViewChanged(view, view.version() - 1, why.reason(), why.explanation());
    }

    public void phase(Phase phase, Justification why) {
        change(situation.view().reign(), phase, situation.view().members(), why);
    }

    public void members(List<ClusterView.Member> members, Justification why) {
        change(situation.view().reign(), situation.view().phase(), members, why);
    }

    public void command(LongFunction<Decision> basedOn) {
        commands.add(basedOn);
    }

    public void emit(EventDraft eventDraft) {
        eventDrafts.add(eventDraft);
    }

    public void mark(Milestone mark) {
        marked.put(mark, situation.moment());
    }

    public void mark(Milestone mark, MonotonicTime at) {
        marked.put(mark, at);
    }

    /// Starts a timer unless it is running, and returns whether it has expired.
    public boolean hasWaited(Milestone.Kind timer, Duration timeout) {
        Milestone start = Milestone.of(timer);
        if (situation.isMarked(start)) {
            return situation.isDue(start, timeout);
        }
        mark(start);
        return false;
    }

    public void clear(Milestone mark) {
        cleared.add(mark);
    }

    public void fact(String name, String value) {
        facts.put(name, value);
    }

    /// Stores an explanation, to be emitted when the promotion completes.
    public void explain(Explanation choice) {
        explained = choice;
    }

    /// Emits the explanation of a refusal immediately. See [EventDraft] for `occurrence`.
    public void explainNow(Explanation refusal, String occurrence) {
        explained = refusal;
        emit(EventDraft.explained(refusal).withOccurrence(occurrence));
    }

    @Nullable
    public Explanation explained() {
        return explained;
    }

    /// Records why the cluster stays without a primary. The first cause of a decision applies.
    public void block(Blockage cause) {
        blockage = blockage == null ? cause : blockage;
    }

    public Optional<Blockage> blockage() {
        return Optional.ofNullable(blockage);
    }

    /// Returns the view as it is after this decision.
    public ClusterView view() {
        return change == null ? situation.view() : change.view();
    }

    public void settle(RequestId request) {
        settled.add(request);
    }

    /// Requests a marker to prove that the primary is silent, unless one is pending (rule F2).
    public void proveSilence(LeaseStatus lease) {
        if (lease instanceof LeaseStatus.Unproven(boolean markerPending) && !markerPending) {
            barrier = situation.primary();
        }
    }

    public DecisionResult result() {
        List<Decision> decisions = new ArrayList<>();
        if (change != null) {
            decisions.add(change);
        }
        long version =
                change == null ? situation.view().version() : change.view().version();
        commands.forEach(command -> decisions.add(command.apply(version)));
        Optional<String> trace = eventTrace();
        List<ClusterEvent> events = eventDrafts.stream()
                .map(eventDraft ->
                        trace.map(one -> eventDraft.with(Traceparent.NAME, one)).orElse(eventDraft))
                .map(eventDraft -> eventDraft.toEvent(situation))
                .toList();
        return new DecisionResult(
                decisions,
                events,
                new MemoryUpdate(marked, cleared, facts, settled, explained),
                Optional.ofNullable(barrier));
    }

    /// The reason code and the text that explain a view change.
    public record Justification(Reason reason, String explanation) {}

    /// Each change of primary has one trace. The decision that starts the change creates its ID, and the views carry
    /// it. An instance that takes over, and the agents that follow the new primary, add to the same trace.
    private static @Nullable String nextTrace(ClusterView view, Phase next) {
        return isSettled(view.phase()) && !isSettled(next)
                ? Traceparent.of(view.cluster() + "|" + view.reign().systemId() + "|" + view.version())
                        .toString()
                : view.traceparent();
    }

    /// Returns the trace context for the events of a decision, or empty if the primary is not changing.
    private Optional<String> eventTrace() {
        ClusterView view = situation.view();
        ClusterView next = change == null ? view : change.view();
        return isSettled(view.phase()) && isSettled(next.phase())
                ? Optional.empty()
                : Optional.ofNullable(next.traceparent());
    }

    private static boolean isSettled(Phase phase) {
        return phase instanceof Phase.Steady || phase instanceof Phase.Unregistered;
    }
}
