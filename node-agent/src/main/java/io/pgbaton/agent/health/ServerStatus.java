package io.pgbaton.agent.health;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The server's status, from a single query.
///
/// @param generation changes when the server reloads its configuration or the agent's session is replaced
public record ServerStatus(
        Role role, int version, Heartbeat.Wal wal, Receiver receiver, List<String> attached, String generation) {

    public ServerStatus {
        attached = List.copyOf(attached);
    }

    /// The server that a WAL receiver is connected to.
    public record Sender(String host, int port) {}

    /// The WAL receiver and replay state of a standby.
    ///
    /// @param primaryConninfo the configured upstream, or an empty string
    /// @param state null if no receiver is running; `streaming` only after a message from the upstream
    /// @param lastMessageMillis the age of the last message from the upstream, by the server's clock
    /// @param lagBytes the distance to the end of the upstream's WAL; null unless the receiver streams
    /// @param delayed whether replay is waiting for `recovery_min_apply_delay`. PostgreSQL then starts no receiver
    ///   and follows no other upstream until it has applied all local WAL.
    /// @param sender null if the agent lacks the privilege to see it
    /// @param replayBlockedBy a description of what blocks replay, or null
    /// @param settingsTooLow whether replay is blocked by a setting that is lower than on the primary, which
    ///   requires a restart
    public record Receiver(
            String primaryConninfo,
            @Nullable String state,
            @Nullable Long lastMessageMillis,
            @Nullable Long lagBytes,
            @Nullable Long lagMillis,
            boolean delayed,
            @Nullable Sender sender,
            @Nullable String replayBlockedBy,
            boolean settingsTooLow) {

        public boolean streams() {
            return "streaming".equals(state);
        }

        /// Whether replay is paused on request or at a recovery target.
        public boolean isPaused() {
            return StatusQuery.PAUSED.equals(replayBlockedBy);
        }

        /// Whether the receiver is connected to `upstream`, or its sender is unknown. After a change of
        /// upstream, the old receiver keeps running briefly.
        public boolean isConnectedTo(Conninfo upstream) {
            return sender == null
                    || (sender.port() == upstream.port()
                            && (sender.host().equals(upstream.host())
                                    || upstream.get("host")
                                            .filter(sender.host()::equals)
                                            .isPresent()));
        }
    }
}
