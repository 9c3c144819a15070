package io.pgbaton.failover.decide;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.fleet.Obstacle;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.failover.decide.request.RequestCheck;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Derives the next step for a cluster that has no primary. It suggests a request only if that would be accepted.
record Remedies(Situation situation) {

    /// An agent begins to start a crashed server within this time, unless something prevents that.
    private static final Duration RESTART_DELAY = Duration.ofSeconds(10);

    Obstacle of(Reason reason, String evidence) {
        Step step = switch (reason) {
            case IN_CRASH_RECOVERY, ELECTION_WAITING, GRACE_PERIOD -> follow();
            case RESTART_IN_PLACE -> new Step(true, "A standby takes over if the restart fails", null);
            case FAILED_OVER_LATELY ->
                new Step(
                        situation.rules().options().whenPrimaryGone(),
                        "To allow a failover immediately, acknowledge the last one",
                        command("cluster acknowledge"));
            case PAUSED -> new Step(false, "Resume automatic failover", command("service unpause"));
            case VIEW_UNCONFIRMED ->
                new Step(
                        false,
                        "Start the missing agents. If that is impossible, make sure that every unreachable node is stopped, then continue without them",
                        command("cluster accept-loss") + " --unreachable-stopped");
            case PROMOTION_TIMED_OUT -> repair();
            default -> isPrimaryResuming(reason) ? follow() : acceptLoss().orElseGet(this::repair);
        };
        return Obstacle.of(reason, evidence, step.automatic(), step.advice(), step.command());
    }

    private record Step(
            boolean automatic, String advice, @Nullable String command) {}

    private Step follow() {
        return new Step(true, "Follow its progress", command("cluster show"));
    }

    /// Whether the last primary's agent is starting its server, which then responds to the election with all WAL.
    private boolean isPrimaryResuming(Reason reason) {
        NodeId primary = situation.primary();
        return reason != Reason.REQUESTED_NODE_FAILED
                && situation.view().phase() instanceof Phase.Freezing freezing
                && situation.isReporting(primary)
                && situation.of(primary).answerTo(freezing.next()).isEmpty()
                && (situation.of(primary).is(NodeCondition.BUSY) || !situation.phaseLasted(RESTART_DELAY));
    }

    private Optional<Step> acceptLoss() {
        return new RequestCheck(situation).acceptLossThatPromotes().map(wish -> {
            String stopped = names(
                    node -> !situation.isReporting(node) || situation.of(node).is(NodeCondition.DOWN));
            String start = stopped.isEmpty() ? "" : "Start " + stopped + ". If that is impossible, ";
            String stop = wish.confirmsStopped() ? "make sure that every unreachable node is stopped, then " : "";
            String rest = stop
                    + "promote the best available node, which may lose commits (see docs/troubleshooting/cluster-halted.md)";
            return new Step(
                    false,
                    start.isEmpty() ? Character.toUpperCase(rest.charAt(0)) + rest.substring(1) : start + rest,
                    command("cluster accept-loss") + (wish.confirmsStopped() ? " --unreachable-stopped" : ""));
        });
    }

    private Step repair() {
        String silent = names(node -> !situation.isReporting(node));
        return silent.isEmpty()
                ? new Step(false, "Repair one of the servers. Their events give the cause", command("cluster event"))
                : new Step(
                        false,
                        "Make sure that " + silent + " can reach Kafka, and start the agent there",
                        "systemctl start pgbaton-agent");
    }

    private String names(Predicate<NodeId> test) {
        return situation.view().servers().stream()
                .map(ClusterView.Member::node)
                .filter(test)
                .map(situation::name)
                .collect(Collectors.joining(", "));
    }

    private String command(String verb) {
        return "pgbaton " + verb + " " + situation.view().cluster();
    }
}
