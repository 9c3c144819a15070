package io.pgbaton.agent.state;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.concurrent.WakeUp;
import io.pgbaton.agent.lease.Absence;
import io.pgbaton.agent.lease.FreezeReply;
import io.pgbaton.agent.lease.Grants;
import io.pgbaton.agent.lease.HeartbeatPace;
import io.pgbaton.agent.lease.HostClock;
import io.pgbaton.agent.lease.LeaseAfterRestart;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.lease.LeaseMargins;
import io.pgbaton.agent.lease.LeaseRecord;
import io.pgbaton.agent.lease.LeaseRules;
import io.pgbaton.agent.lease.LeaseStore;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Heartbeat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The current lease and grants of this node. Readers never wait for the disk. The lease file is written by the
/// caller of [#write].
public final class LeaseState {

    /// How long after an expiry a stopped server is attributed to it.
    private static final long EXPIRY_REPORT_MILLIS = 5_000;

    private final LeaseRules rules;
    private final Host host;
    private final long startedAt;
    private final DurableNodeState durable;
    private final WakeUp newTerm = new WakeUp();
    private final Object promiseLock = new Object();
    private final Object writeLock = new Object();
    private volatile LeaseClock lease;
    private volatile Grants grants;
    private volatile @Nullable ClusterView covered;
    private volatile Set<NodeId> excusedInFile = Set.of();
    private volatile LeaseMargins margins = LeaseMargins.NONE;
    private volatile long expiryReportedUntil;
    private volatile LeaseRules policyRules;
    private volatile boolean stopping;
    private @Nullable LeaseRecord written;
    private final StoredFacts facts;
    private volatile BooleanSupplier active = () -> true;

    /// The host's clock, the lease files, and the data directory of the server that the guard kills.
    public record Host(HostClock clock, LeaseStore store, String dataDirectory, AbsenceFile absence) {

        /// For a witness, which is never excused.
        public Host(HostClock clock, LeaseStore store, String dataDirectory) {
            this(clock, store, dataDirectory, new AbsenceFile(List.of()));
        }
    }

    public LeaseState(LeaseRules rules, Host host, DurableNodeState durable) {
        this.rules = rules;
        this.policyRules = rules;
        this.host = host;
        this.durable = durable;
        this.facts = new StoredFacts(host.store());
        this.lease = LeaseClock.none(rules);
        this.startedAt = host.clock().ceiling();
        this.grants = Grants.atStart(rules, startedAt);
        applyGuardFence();
    }

    /// Resumes the lease from the lease file, or returns the fence that must happen first (rule L7).
    public LeaseAfterRestart restart() {
        long now = now();
        Optional<String> file = host.store()
                .read()
                .map(text -> LeaseRecord.parse(text)
                        .map(host.store()::withRenewals)
                        .map(LeaseRecord::format)
                        .orElse(text));
        LeaseAfterRestart restart = LeaseAfterRestart.from(
                file, durable.current(), rules, host.clock().boot(), now);
        if (restart instanceof LeaseAfterRestart.Resumed resumed) {
            excusedInFile = resumed.lease().record(boot(), host.dataDirectory()).excused();
            change(_ -> facts.view().map(view -> resumed.withView(view, now())).orElse(resumed.lease()));
        }
        return restart;
    }

    public StoredFacts facts() {
        return facts;
    }

    public DurableNodeState durable() {
        return durable;
    }

    public LeaseRules rules() {
        return rules;
    }

    /// Returns the lease, with the keeper's renewals if this agent has fallen behind (rule L12). A caller that acts on
    /// expiry must read the time first, because the agent can be paused between the two calls.
    public LeaseClock lease() {
        LeaseClock own = lease;
        if (!own.begun() || !own.rules().isOverdue(own.until(), now())) {
            return own;
        }
        LeaseRecord latest = host.store().withRenewals(own.record(boot(), host.dataDirectory()));
        return change(clock -> clock.merged(latest));
    }

    public boolean isValid() {
        long now = now();
        return lease().isValid(now);
    }

    /// Whether the server is being stopped, or has just been stopped, because the lease ran out.
    public boolean hasExpired() {
        long now = now();
        return lease().fenceDue(now) || (!lease.begun() && now < expiryReportedUntil);
    }

    public LeaseMargins margins() {
        return margins;
    }

    /// Returns the host's boot ID, which the guard also uses.
    public String boot() {
        return host.clock().boot();
    }

    public long now() {
        return host.clock().ceiling();
    }

    /// Returns the time to record for a send that is about to start.
    public long sendTime() {
        return host.clock().floor();
    }

    public synchronized LeaseClock change(UnaryOperator<LeaseClock> change) {
        LeaseClock before = lease;
        lease = change.apply(before);
        if (before.begun() && lease.until() > before.until()) {
            margins = margins.renewed(before, now());
        } else if (before.begun() && !lease.begun() && before.fenceDue(now())) {
            expiryReportedUntil = now() + EXPIRY_REPORT_MILLIS;
        }
        if (lease.leads() && !lease.term().equals(before.term())) {
            newTerm.signal();
            notifyAll();
        }
        return lease;
    }

    /// Applies an event to the lease. `now` is read after the lock is acquired.
    public synchronized LeaseClock change(BiFunction<LeaseClock, Long, LeaseClock> event) {
        long now = now();
        LeaseClock current = lease();
        return change(_ -> event.apply(current, now));
    }

    /// Sets the check for whether this agent is registered for its node. While it is not, heartbeats renew nothing
    /// and no grants are given (rule D2).
    public void setActiveCheck(BooleanSupplier isActive) {
        active = isActive;
    }

    /// Records that the guard is about to stop the server and this agent.
    public void announceStop() {
        stopping = true;
    }

    public boolean isStopping() {
        return stopping;
    }

    /// Called before the node acts on `view`, whose policy may extend the grant that was assumed at startup (rule L11).
    public void cover(ClusterView view) {
        synchronized (promiseLock) {
            grants = grants.coveringStart(startedAt, rules, view);
            policyRules = rules.under(view);
            covered = view;
        }
    }

    /// Applies Kafka's acknowledgement of a heartbeat (rule L1).
    public void acknowledged(LeaseClock.SentHeartbeat heartbeat) {
        if (active.getAsBoolean()) {
            change((clock, now) -> clock.acknowledged(heartbeat, now));
        }
    }

    /// Extends the lease if the view lets this primary run standalone (rule L9).
    public void extendAlone() {
        if (active.getAsBoolean()) {
            long from = sendTime();
            change((clock, now) -> clock.extendedAlone(from, now));
        }
    }

    /// Returns the maximum time until the next heartbeat, in milliseconds (rule L10).
    public long heartbeatInterval(Heartbeat.Server server) {
        return new HeartbeatPace(policyRules).interval(server, grants, now());
    }

    /// Whether a grant that this node gave is still active.
    public boolean hasActiveGrant() {
        return grants.isActive(now());
    }

    /// Waits up to `millis` for this node to become the designated primary of a new term.
    public void awaitTerm(long millis) throws InterruptedException {
        newTerm.await(millis);
    }

    /// Waits up to `millis` while this node neither holds nor seeks a lease. May return early. An interrupt ends the
    /// wait and stays set.
    @SuppressWarnings("WaitNotInLoop") // the callers are polling loops
    public void awaitLeadership(long millis) {
        if (lease.leads()) {
            return;
        }
        synchronized (this) {
            try {
                if (!lease.leads()) {
                    wait(millis);
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Withdraws from a promotion whose lease has not begun.
    public void withdraw() {
        change(clock -> clock.begun() ? clock : clock.ended());
    }

    /// Responds to a grant request (rule L2). Promises and grants are mutually exclusive.
    public Grants.Response grant(Grants.Request request) {
        synchronized (promiseLock) {
            if (!active.getAsBoolean()) {
                return new Grants.Response(
                        grants, false, durable.current().promised(), "another agent is registered for this node");
            }
            Grants.Response response = grants.evaluate(request, durable.current(), lease.leads(), rules, now());
            grants = response.updated();
            return response;
        }
    }

    /// Returns the standby's part of rule L13 for a request that it has granted.
    public Optional<Absence.Notice> absenceNotice(Grants.Request request, Absence.Query query) {
        synchronized (promiseLock) {
            return request.term().isAtLeast(durable.current().promised())
                    ? host.absence().respond(request, query, stopping)
                    : Optional.empty();
        }
    }

    /// Whether the primary may be running without this node's grants.
    public boolean isExcused() {
        ClusterView view = covered;
        return host.absence()
                .current()
                .filter(absence -> view == null || absence.binds(durable.current(), view))
                .isPresent();
    }

    public boolean isAbsenceAcknowledged() {
        return host.absence().isAcknowledged();
    }

    public Absence.Query absenceQuery(NodeId voter) {
        return lease.absenceQuery(voter, excusedInFile, now());
    }

    /// Runs `action` while no grant or promise can be made.
    public <T> T exclusively(Supplier<T> action) {
        synchronized (promiseLock) {
            return action.get();
        }
    }

    /// Responds to a freeze (rules F3, F4). A promise is on disk when this returns.
    public FreezeReply reply(Decision.Freeze freeze, @Nullable Long receivedMillisAgo) {
        synchronized (promiseLock) {
            FreezeReply.LeaseContext context =
                    new FreezeReply.LeaseContext(isExcused() ? grants.unlimited() : grants, lease, policyRules);
            FreezeReply reply = FreezeReply.to(freeze, durable.current(), context, receivedMillisAgo, now());
            if (reply instanceof FreezeReply.Promise) {
                durable.change(state -> state.promise(freeze.term()));
                withdraw();
            }
            return reply;
        }
    }

    /// Updates the lease file if it is stale. This must be called before `pg_promote` (rule L6).
    public void write() {
        synchronized (writeLock) {
            LeaseClock now = lease;
            if (!now.begun()) {
                return;
            }
            LeaseRecord next = now.record(host.clock().boot(), host.dataDirectory());
            LeaseRecord before = written;
            if (before == null || before.isStale(next, rules)) {
                excusedInFile = Stream.concat(excusedInFile.stream(), next.excused().stream())
                        .collect(Collectors.toSet());
                host.store().write(next);
                excusedInFile = next.excused();
                written = next;
            }
        }
    }

    /// Passes each renewal to the guard, until the thread is interrupted. It never waits for the disk.
    public void shareRenewals() {
        long shared = LeaseClock.NEVER;
        while (!Thread.currentThread().isInterrupted()) {
            LeaseClock current = lease;
            if (current.begun() && Math.abs(current.until() - shared) >= rules.heartbeat() / 2) {
                shared = current.until();
                host.store().share(current.record(boot(), host.dataDirectory()));
            }
            awaitLeadership(rules.length());
            Pause.millis(Math.clamp(rules.heartbeat() / 4, 10, 100));
        }
    }

    /// Ends the lease and removes its file once the terms up to `upTo` are fenced on disk. A lease of a newer term
    /// is kept, because the caller may have been delayed.
    public void end(Term upTo) {
        change(clock -> clock.term().isAbove(upTo) ? clock : clock.ended());
        synchronized (writeLock) {
            if (!lease.begun()) {
                host.store().remove();
                written = null;
            }
        }
    }

    /// Records a fence that the guard has performed (rule L3).
    public void applyGuardFence() {
        Term upTo = host.store().fencedByGuard();
        if (upTo.isAbove(durable.current().fenced())) {
            durable.change(state -> state.fence(upTo));
        }
    }
}
