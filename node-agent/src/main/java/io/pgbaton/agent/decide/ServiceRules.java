package io.pgbaton.agent.decide;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.ServiceAction;
import java.util.Optional;

/// Chooses the moves that carry out an operator's request to start, stop or restart the server.
record ServiceRules(MoveSituation situation) {

    Optional<Move> pendingServiceAction() {
        return Optional.ofNullable(situation.log().orders().serve()).map(Move.Serve::new);
    }

    Optional<Move> requestedRestart() {
        return pendingServiceAction()
                .filter(move -> move instanceof Move.Serve(Decision.Serve order)
                        && order.service().action() == ServiceAction.RESTART);
    }

    Optional<Move> stopOrResume() {
        return switch (situation.log().orders().desiredState()) {
            case UNSPECIFIED -> situation.state().keptStopped() ? keepStopped() : Optional.empty();
            case STOPPED -> keepStopped();
            case RUNNING -> situation.state().keptStopped() ? Optional.of(new Move.Resume()) : Optional.empty();
        };
    }

    private Optional<Move> keepStopped() {
        ServerState state = situation.server().state();
        boolean done = situation.state().keptStopped() && state != ServerState.RUNNING && state != ServerState.HUNG;
        return Optional.of(done ? new Move.Stay("stopped by an operator") : new Move.Stop());
    }
}
