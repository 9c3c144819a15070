package io.pgbaton.agent.state;

import io.pgbaton.agent.concurrent.WakeUp;
import io.pgbaton.agent.lease.FreezeReply;
import io.pgbaton.agent.lease.Grants;
import io.pgbaton.agent.lease.HostClock;
import io.pgbaton.agent.lease.LeaseAfterRestart;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.lease.LeaseRecord;
import io.pgbaton.agent.lease.LeaseRules;
import io.pgbaton.agent.lease.LeaseStore;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Term;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The current lease and grants of this node. Readers never wait for the disk. The lease file is written by the
/// caller of [#write].
public final class LeaseState {

    private final LeaseRules rules;
    private final Host host;
    private final DurableStanding durable;
    private final WakeUp led = new WakeUp();
    private final Object promising = new Object();
    private final Object writing = new Object();
    private volatile LeaseClock lease;
    private volatile Grants grants;
    private @Nullable LeaseRecord written;
    private final StoredFacts facts;
    private volatile BooleanSupplier heeded = () -> true;

    /// The host's clock, the lease files, and the data directory of the server that the guard kills.
    public record Host(HostClock clock, LeaseStore store, String dataDirectory) {}

    public LeaseState(LeaseRules rules, Host host, DurableStanding durable) {
        this.rules = rules;
        this.host = host;
        this.durable = durable;
        this.facts = new StoredFacts(host.store());
        this.lease = LeaseClock.none(rules);
        this.grants = Grants.atStart(rules, host.clock().ceiling());
        heedGuard();
    }

    /// Resumes the lease from the lease file, or returns the fence that must happen first (rule L7).
    public LeaseAfterRestart restart() {
        LeaseAfterRestart restart = LeaseAfterRestart.from(
                host.store().read(), durable.standing(), rules, host.clock().boot(), now());
        if (restart instanceof LeaseAfterRestart.GoesOn goesOn) {
            change(_ -> facts.view().map(view -> goesOn.under(view, now())).orElse(goesOn.lease()));
        }
        return restart;
    }

    public StoredFacts facts() {
        return facts;
    }

    public DurableStanding durable() {
        return durable;
    }

    public LeaseRules rules() {
        return rules;
    }

    public LeaseClock lease() {
        return lease;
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
        if (lease.leads() && !lease.term().equals(before.term())) {
            led.signal();
        }
        return lease;
    }

    /// Applies an event to the lease. `now` is read after the lock is acquired.
    public synchronized LeaseClock change(BiFunction<LeaseClock, Long, LeaseClock> event) {
        return change(clock -> event.apply(clock, now()));
    }

    /// Sets the check for whether this agent is registered for its node. While it is not, heartbeats renew nothing
    /// and no grants are given (rule D2).
    public void heededWhile(BooleanSupplier inForce) {
        heeded = inForce;
    }

    /// Applies Kafka's acknowledgement of a heartbeat (rule L1).
    public void acknowledged(LeaseClock.Beat beat) {
        if (heeded.getAsBoolean()) {
            change((clock, now) -> clock.acknowledged(beat, now));
        }
    }

    /// Extends the lease if the view lets this primary run standalone (rule L9).
    public void extendAlone() {
        if (heeded.getAsBoolean()) {
            long from = sendTime();
            change((clock, now) -> clock.extendedAlone(from, now));
        }
    }

    /// Whether a grant that this node gave is still active.
    public boolean grantRuns() {
        return grants.runs(now());
    }

    /// Waits up to `millis` for this node to become the designated primary of a new term.
    public void awaitTerm(long millis) throws InterruptedException {
        led.await(millis);
    }

    /// Withdraws from a promotion whose lease has not begun.
    public void standBack() {
        change(clock -> clock.begun() ? clock : clock.ended());
    }

    /// Responds to a grant request (rule L2). Promises and grants are mutually exclusive.
    public Grants.Answer grant(Grants.Request request) {
        synchronized (promising) {
            if (!heeded.getAsBoolean()) {
                return new Grants.Answer(
                        grants, false, durable.standing().promised(), "another agent is registered for this node");
            }
            Grants.Answer answer = grants.asked(request, durable.standing(), lease.leads(), rules, now());
            grants = answer.remembered();
            return answer;
        }
    }

    /// Responds to a freeze (rules F3, F4). A promise is on disk when this returns.
    public FreezeReply reply(Decision.Freeze freeze, @Nullable Long receivedMillisAgo) {
        synchronized (promising) {
            FreezeReply.Hearing hearing = new FreezeReply.Hearing(grants, lease);
            FreezeReply reply = FreezeReply.to(freeze, durable.standing(), hearing, receivedMillisAgo, now());
            if (reply instanceof FreezeReply.Promise) {
                durable.change(standing -> standing.promise(freeze.term()));
                standBack();
            }
            return reply;
        }
    }

    /// Updates the lease file if it is stale. This must be called before `pg_promote` (rule L6).
    public void write() {
        synchronized (writing) {
            LeaseClock now = lease;
            if (!now.begun()) {
                return;
            }
            LeaseRecord next = now.record(host.clock().boot(), host.dataDirectory());
            LeaseRecord before = written;
            if (before == null || before.isStale(next, rules)) {
                host.store().write(next);
                written = next;
            }
        }
    }

    /// Ends the lease and removes its file once the terms up to `upTo` are fenced on disk. A lease of a newer term
    /// is kept, because the caller may have been delayed.
    public void end(Term given) {
        change(clock -> clock.term().isAbove(given) ? clock : clock.ended());
        synchronized (writing) {
            if (!lease.begun()) {
                host.store().remove();
                written = null;
            }
        }
    }

    /// Records a fence that the guard has performed (rule L3).
    public void heedGuard() {
        Term given = host.store().fencedByGuard();
        if (given.isAbove(durable.standing().fenced())) {
            durable.change(standing -> standing.fence(given));
        }
    }
}
