package io.pgbaton.agent.decide;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/// Pure rules for when a rewind, a clone or a reinitialization runs and ends (rule R2).
public final class CopyRules {
    private CopyRules() {}

    /// The move is due in every state of the server, so that a request is run or refused immediately.
    static Optional<Move> requestedReinit(DecisionLog log) {
        return Optional.ofNullable(log.orders().reinit())
                .map(command -> new Move.Clone(
                        command.upstream(), Objects.requireNonNull(command.options()), command.request()));
    }

    /// Whether a rewind or clone from `source` can still be of use. `sourceRunsAs` queries that server.
    ///
    /// An election cannot choose another node while the primary accepts writes, and may only reaffirm it (rule
    /// F10). A copy therefore continues for as long as its source has the role that the view gives it.
    public static boolean continues(DecisionLog log, NodeId source, Predicate<Role> sourceRunsAs) {
        boolean primary = log.view().isPrimary(source);
        boolean assigned = log.view().phase() instanceof Phase.Steady
                && (primary || log.upstream().equals(Optional.of(source)));
        return !log.isSelfPrimary() && (assigned || sourceRunsAs.test(primary ? Role.PRIMARY : Role.STANDBY));
    }

    /// Returns why the cluster may need the data that a reinitialization replaces. It is checked before and during
    /// the copy.
    public static Optional<String> objection(DecisionLog log, Decision.Clone command, Predicate<Role> sourceRunsAs) {
        if (log.isSelfPrimary()) {
            return Optional.of("this node is the primary");
        }
        return log.view().isPrimary(command.upstream()) && continues(log, command.upstream(), sourceRunsAs)
                ? Optional.empty()
                : Optional.of("a failover or switchover started after the request");
    }
}
