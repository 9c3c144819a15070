package io.pgbaton.simulation.transcript;

import io.pgbaton.agent.decide.Move;
import io.pgbaton.agent.decide.PromotionStep;
import io.pgbaton.agent.lease.FreezeReply;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.request.CloneOptions;
import java.util.Optional;

/// Formats phases and agent steps in the terms of the manual.
final class TranscriptFormat {

    private TranscriptFormat() {}

    static String of(ClusterView view) {
        String primary = view.primary().map(node -> "n" + node).orElse("none");
        return switch (view.phase()) {
            case Phase.Unregistered _ -> "Unregistered";
            case Phase.Steady _ -> "Steady " + primary;
            case Phase.Stopping _ -> "Stopping " + primary;
            case Phase.Freezing(Term next, var _, boolean _, var _) -> "Freezing for term " + next;
            case Phase.Promoting _ -> "Promoting " + primary + " under term " + view.term();
            case Phase.Halted _ -> "Halted";
        };
    }

    /// Returns empty for a step that is of no interest to a reader.
    static Optional<String> of(Object step) {
        return switch (step) {
            case Move move -> ofMove(move);
            case FreezeReply reply -> ofReply(reply);
            case PromotionStep promotion -> ofPromotion(promotion);
            case ClusterView.Opened taken ->
                line("must be cloned again, " + Reason.TIMELINE_TAKEN + ": timeline " + taken.timeline()
                        + " was opened under term " + taken.term() + " here: " + Reason.TIMELINE_TAKEN.meaning());
            case NodeDescribed.Condition condition ->
                line("reports " + condition.trouble() + ": " + condition.details());
            case Object _ -> Optional.empty();
        };
    }

    private static Optional<String> ofMove(Move move) {
        return switch (move) {
            case Move.Fence(Term term, var _, String reason) -> line("fences term " + term + ": " + reason);
            case Move.Start _ -> line("starts its server as a standby");
            case Move.Detach _ -> line("detaches its server");
            case Move.Attach _ -> line("attaches its server");
            case Move.Stop _ -> line("stops its server");
            case Move.Follow(NodeId upstream) -> line("follows n" + upstream);
            case Move.Rejoin(NodeId upstream, boolean _) -> line("rejoins n" + upstream);
            case Move.Clone(NodeId upstream, CloneOptions _, RequestId _) -> line("clones n" + upstream);
            case Move.Promote promote ->
                line("promotes under term " + promote.command().term());
            case Move.Serve serve ->
                line("is asked to " + serve.order().service().action().word() + " its server");
            case Move.Refuse(String reason, boolean _) -> line("refuses: " + reason);
            case Move.Stay _, Move.Resume _, Move.Freeze _, Move.Adopt _ -> Optional.empty();
        };
    }

    private static Optional<String> ofReply(FreezeReply reply) {
        return switch (reply) {
            case FreezeReply.Promise _ -> line("promises the term and stops receiving WAL");
            case FreezeReply.Alive _ -> line("does not promise: it is still in contact with the primary");
            case FreezeReply.Ignore _ -> Optional.empty();
        };
    }

    private static Optional<String> ofPromotion(PromotionStep step) {
        return switch (step) {
            case PromotionStep.FetchTail(var tail) -> line("fetches the WAL tail from n" + tail.from());
            case PromotionStep.Call _ -> line("calls pg_promote");
            case PromotionStep.Done _ -> line("is writable");
            case PromotionStep.Abandon(String reason) -> line("abandons its promotion: " + reason);
            case PromotionStep.Refuse(String reason) -> line("refuses its promotion: " + reason);
            case PromotionStep.Accept _,
                    PromotionStep.Claim _,
                    PromotionStep.Arm _,
                    PromotionStep.RunHook _,
                    PromotionStep.Await _,
                    PromotionStep.Fail _,
                    PromotionStep.Yield _ -> Optional.empty();
        };
    }

    private static Optional<String> line(String text) {
        return Optional.of(text);
    }
}
