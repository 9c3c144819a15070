package io.pgbaton.failover.decide.election;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.util.Optional;

/// Computes how many bytes of the old primary's WAL a successor lacks. An empty result means unknown, not zero.
final class WalLoss {

    private WalLoss() {}

    /// The node that last served as primary. After a failed promotion, the view's primary is the failed candidate.
    static NodeId lastPrimary(Situation situation) {
        ClusterView view = situation.view();
        NodeId former = view.phase() instanceof Phase.Promoting promoting ? promoting.former() : null;
        return view.reign().held().map(ClusterView.Held::node).orElse(former == null ? situation.primary() : former);
    }

    /// The loss if the new timeline starts at `position`.
    static Optional<Long> from(Situation situation, Lsn position) {
        return situation.knownEnd(lastPrimary(situation)).map(end -> end.bytesAheadOf(position));
    }

    /// The loss of the promotion that has just completed. `choice` is its explanation, if this instance made it.
    static Optional<Long> ofPromotion(Situation situation, Optional<Explanation> choice) {
        if (lastPrimary(situation).equals(situation.primary())) {
            // the node's known end is already on its new timeline
            return choice.map(known -> known.decided().change().gapBytes());
        }
        return timelineStart(situation)
                .flatMap(start -> from(situation, start))
                .filter(bytes -> bytes > 0 || !tailFetchFailed(situation));
    }

    /// The old primary's disk may then have WAL beyond its last reported position.
    private static boolean tailFetchFailed(Situation situation) {
        return situation.of(situation.primary()).answerTo(situation.view().term()).stream()
                .flatMap(answer -> answer.steps().stream())
                .anyMatch(took -> took.step().equals(FreezeAnswer.Step.FAILED_TAIL_FETCH.key()));
    }

    /// An agent that fetches the old primary's WAL tail repeats its promise with the new position. Recovery may end
    /// before that position, which the first heartbeat as primary reveals.
    private static Optional<Lsn> timelineStart(Situation situation) {
        NodeEvidence promoted = situation.of(situation.primary());
        Optional<Lsn> written =
                promoted.heartbeat().map(heartbeat -> heartbeat.server().wal()).map(Heartbeat.Wal::written);
        return promoted.answerTo(situation.view().term())
                .map(FreezeAnswer::position)
                .map(FreezeAnswer.Position::furthest)
                .map(promised ->
                        written.filter(end -> end.compareTo(promised) < 0).orElse(promised));
    }
}
