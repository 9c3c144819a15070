package io.pgbaton.monitor.web;

import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.monitor.fleet.SizeText;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A node's status split into its mark and text for display. `tone` is `good`, `busy`, `warn` or `bad`.
public record NodeBadge(int id, String name, String role, String mark, String word, String tone) {

    static NodeBadge of(NodeStatus node) {
        String status = node.status();
        return new NodeBadge(
                node.node().value(),
                node.profile().name(),
                node.role().name().toLowerCase(Locale.ROOT),
                status.substring(0, 1).strip(),
                status.substring(1).strip(),
                toneOf(Objects.requireNonNullElse(node.state(), NodeStatus.State.UNKNOWN)));
    }

    public boolean primary() {
        return role.equals(Role.PRIMARY.name().toLowerCase(Locale.ROOT));
    }

    private static String toneOf(NodeStatus.State state) {
        return switch (state) {
            case RUNNING, DELAYED, PAUSED, REPLAY_STOPPED -> "good";
            case REBUILDING, RESTORING -> "busy";
            case MISMATCHED, RESTORED, NO_DATA, OTHER_SYSTEM, NOT_RESPONDING, UNREACHABLE, UNKNOWN -> "warn";
            case FAILED -> "bad";
        };
    }

    static String lagBytes(NodeStatus node) {
        return position(node)
                .map(NodeStatus.Position::lagBytes)
                .map(SizeText::of)
                .orElse("–");
    }

    static String lagBytesAndTime(NodeStatus node) {
        Optional<String> bytes =
                position(node).map(NodeStatus.Position::lagBytes).map(SizeText::of);
        Optional<String> time =
                position(node).map(NodeStatus.Position::lagMillis).map(NodeBadge::millis);
        String both = Stream.of(bytes, time).flatMap(Optional::stream).collect(Collectors.joining(" · "));
        return both.isEmpty() ? "unknown" : both;
    }

    private static String millis(long millis) {
        if (millis < 1_000) {
            return millis + " ms";
        }
        return millis < 120_000 ? String.format(Locale.ROOT, "%.1f s", millis / 1_000.0) : (millis / 60_000) + " min";
    }

    private static Optional<NodeStatus.Position> position(NodeStatus node) {
        return Optional.ofNullable(node.reported().position());
    }
}
