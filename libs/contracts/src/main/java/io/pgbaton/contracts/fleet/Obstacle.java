package io.pgbaton.contracts.fleet;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What keeps a cluster from having a primary or, if it has one, from failing over. A cluster has at most one current
/// obstacle, which every status and notification shows.
///
/// @param evidence the facts behind `reason`, as a lower-case clause
/// @param automatic whether pgbaton continues without an operator
/// @param advice the next step, as a sentence that includes `command`
/// @param command the command for that step, or null if there is none
public record Obstacle(
        Reason reason,
        String evidence,
        boolean automatic,
        String advice,
        @Nullable String command) {

    private static final Set<String> RESOLVING = Stream.of(
                    EventKind.FAILOVER_PROMOTE,
                    EventKind.FAILOVER_ABORTED,
                    EventKind.STANDBY_SWITCHOVER,
                    EventKind.PRIMARY_REGISTER)
            .map(EventKind::wireName)
            .collect(Collectors.toUnmodifiableSet());

    /// `step` is a sentence without its period, which leads to `command`.
    public static Obstacle of(
            Reason reason, String evidence, boolean automatic, String step, @Nullable String command) {
        return new Obstacle(
                reason, evidence, automatic, step + (command == null ? "." : ": `" + command + "`."), command);
    }

    /// Returns the reason and the evidence, followed by the next step.
    public String describe() {
        return reason.meaning() + " (" + evidence + "). " + nextStep();
    }

    public String nextStep() {
        return (automatic ? "pgbaton continues automatically. " : "pgbaton is waiting for an operator. ") + advice;
    }

    /// Returns the entries for the `data` of an event.
    public Map<String, String> facts() {
        Map<String, String> facts = new HashMap<>(Map.of(
                "obstacle",
                reason.name(),
                "evidence",
                evidence,
                "automatic",
                Boolean.toString(automatic),
                "advice",
                advice));
        if (command != null) {
            facts.put("command", command);
        }
        return facts;
    }

    /// Whether the event reports an obstacle, or shows that the last one is gone.
    public static boolean isChangedBy(ClusterEvent event) {
        return event.outcome().data().containsKey("obstacle")
                || RESOLVING.contains(event.subject().kind());
    }

    /// Returns the obstacle that the failover service has last reported, unless that was for another view.
    public static Optional<Obstacle> reportedFor(ClusterView view, List<ClusterEvent> newestFirst) {
        String version = Long.toString(view.version());
        return newestFirst.stream()
                .filter(Obstacle::isChangedBy)
                .findFirst()
                .map(event -> event.outcome().data())
                .filter(data -> data.containsKey("obstacle")
                        && data.getOrDefault("view", version).equals(version))
                .map(Obstacle::parse);
    }

    /// Returns the obstacle that a view shows without an event: a halt, or a promotion in progress.
    public static Optional<Obstacle> inherentIn(ClusterView view) {
        return switch (view.phase()) {
            case Phase.Halted(Reason reason, String advice) ->
                Optional.of(
                        of(reason, advice, false, "See the candidates", "pgbaton cluster explain " + view.cluster()));
            case Phase.Promoting promoting ->
                Optional.of(inProgress(
                        view, promoting.cause(), view.nameOf(view.primary().orElseThrow()) + " is being promoted"));
            case Phase.Unregistered _, Phase.Steady _, Phase.Stopping _, Phase.Freezing _ -> Optional.empty();
        };
    }

    /// Describes a change of primary that needs no operator.
    public static Obstacle inProgress(ClusterView view, Reason reason, String evidence) {
        return of(reason, evidence, true, "Follow its progress", "pgbaton cluster show " + view.cluster());
    }

    private static Obstacle parse(Map<String, String> data) {
        return new Obstacle(
                Stream.of(Reason.values())
                        .filter(known -> known.name().equals(data.get("obstacle")))
                        .findAny()
                        .orElse(Reason.UNKNOWN),
                data.getOrDefault("evidence", ""),
                Boolean.parseBoolean(data.get("automatic")),
                data.getOrDefault("advice", ""),
                data.get("command"));
    }
}
