package io.pgbaton.failover.decide.election;

import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.failover.decide.state.Situation;
import java.util.Optional;
import java.util.stream.Stream;

/// The WAL position against which an election measures the lag of its candidates (rule F5b).
record LagReference(Situation situation, Phase.Freezing freezing) {

    /// After a failed promotion this is still the position of the last writable primary, unless an administrator
    /// overrode it.
    Optional<Lsn> end() {
        NodeId lastWriter =
                freezing.switchover() != null && freezing.switchover().inEmergency() ? null : situation.lastWriter();
        return Stream.concat(Stream.of(situation.primary()), Stream.ofNullable(lastWriter))
                .flatMap(node -> situation.knownEnd(node).stream())
                .reduce(Lsn::furthest);
    }

    /// Synchronous standbys need no reference: they have every acknowledged commit.
    boolean isUnknown() {
        return end().isEmpty()
                && situation
                        .view()
                        .policy()
                        .commitsWaitFor()
                        .filter(set -> set.required() > 0)
                        .isEmpty();
    }
}
