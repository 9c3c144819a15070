package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.failover.evidence.Barrier;
import io.pgbaton.failover.evidence.ClusterEvidence;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.time.Duration;

/// The state of the primary's lease, as far as the evidence shows.
public sealed interface LeaseStatus {

    /// The lease may still be held.
    record Running() implements LeaseStatus {}

    /// The primary released the lease (rule L4).
    record Released() implements LeaseStatus {}

    /// The primary did not claim this term before the election opened, and holds no older lease. It can never
    /// acquire one (rules L1c, F6).
    record NeverBegan() implements LeaseStatus {}

    /// The primary has been silent for long enough, but its heartbeats may only be delayed (rule F2).
    /// `markerPending` is true if a marker has been sent and not yet read back.
    record Unproven(boolean markerPending) implements LeaseStatus {}

    /// The lease has expired, and a marker has proven the silence (rules F1, F2).
    record Lapsed() implements LeaseStatus {}

    /// A marker that is not read back within this time is considered lost, and another is sent.
    Duration MARKER_TIMEOUT = Duration.ofSeconds(1);

    /// Whether this alone allows another primary (rule F6).
    default boolean hasEnded() {
        return switch (this) {
            case Released _, NeverBegan _, Lapsed _ -> true;
            case Running _, Unproven _ -> false;
        };
    }

    /// Whether grants cannot extend the lease either. A lapse on Kafka does not end the peer route; only the
    /// promise of the chosen node does (rules L2, M1).
    default boolean hasCertainlyEnded() {
        return switch (this) {
            case Released _, NeverBegan _ -> true;
            case Lapsed _, Running _, Unproven _ -> false;
        };
    }

    static LeaseStatus of(Situation situation, NodeId primary, Term term) {
        ClusterEvidence evidence = situation.evidence();
        NodeEvidence node = evidence.of(primary);
        boolean trusted = !node.isDuplicate(situation.moment());
        if (trusted
                && node.heartbeat()
                        .filter(heartbeat -> heartbeat.releases(term))
                        .isPresent()) {
            return new Released();
        }
        if (neverBegan(situation, node, trusted)) {
            return new NeverBegan();
        }
        if (PrimarySilence.of(situation.state(), situation.rules(), situation.moment())
                        .compareTo(situation.rules().silenceTimeout())
                < 0) {
            return new Running();
        }
        if (evidence.isSilenceProven(primary)) {
            return new Lapsed();
        }
        return new Unproven(isMarkerPending(situation, primary));
    }

    /// This is final only once an election is open. Until then a claim may still arrive.
    private static boolean neverBegan(Situation situation, NodeEvidence primary, boolean trusted) {
        boolean closed = situation.view().phase() instanceof Phase.Freezing
                || situation.view().phase() instanceof Phase.Halted;
        Term fenced = primary.heartbeat()
                .filter(_ -> trusted)
                .map(heartbeat -> heartbeat.standing().fenced())
                .orElse(Term.NONE);
        return closed && situation.state().leaseHistory().neverBegan(fenced) && !primary.is(NodeCondition.WRITABLE);
    }

    private static boolean isMarkerPending(Situation situation, NodeId primary) {
        return situation.evidence().barrier() instanceof Barrier.Sent(var silent, var _, var at)
                && silent.equals(primary)
                && situation.moment().since(at).compareTo(MARKER_TIMEOUT) < 0;
    }
}
