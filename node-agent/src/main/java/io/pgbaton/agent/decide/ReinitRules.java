package io.pgbaton.agent.decide;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Pure rules for an operator's request to replace a standby's data (rule R2).
public final class ReinitRules {
    private ReinitRules() {}

    /// The move is due in every state of the server, so that a request is run or refused immediately.
    static Optional<Move> requested(DecisionLog log) {
        return Optional.ofNullable(log.orders().reinit())
                .map(command -> new Move.Clone(
                        command.upstream(), Objects.requireNonNull(command.options()), command.request()));
    }

    /// Returns why the cluster may need this node's data. It is checked before and during the copy.
    ///
    /// An election cannot choose another node while the source accepts writes, and may only reaffirm it (rule F10).
    /// `sourceWritable` is therefore consulted whenever the cluster is not steady.
    public static Optional<String> objection(DecisionLog log, Decision.Clone command, BooleanSupplier sourceWritable) {
        if (log.isSelfPrimary()) {
            return Optional.of("this node is the primary");
        }
        return log.view().isPrimary(command.upstream())
                        && (log.view().phase() instanceof Phase.Steady || sourceWritable.getAsBoolean())
                ? Optional.empty()
                : Optional.of("a failover or switchover started after the request");
    }
}
