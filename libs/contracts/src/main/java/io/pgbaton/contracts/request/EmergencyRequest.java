package io.pgbaton.contracts.request;

import io.pgbaton.contracts.id.RequestId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The request of `pgbaton node emergency-promote`. It reaches the agent as a file in its state directory that root
/// must own (rule T2).
///
/// @param expires when the command stops waiting for the agent
/// @param unreachableStopped confirms that every server that does not respond is stopped
/// @param force discards WAL that only another reachable server has
public record EmergencyRequest(
        RequestId id, String by, Instant expires, boolean dryRun, boolean unreachableStopped, boolean force) {

    public static final String FILE = "emergency.request";
    public static final String ANSWER_FILE = "emergency.answer";

    /// The agent's response: a `refusal`, or else the `steps` that it takes.
    public record Answer(RequestId id, @Nullable String refusal, List<String> steps) {
        public Answer {
            steps = steps == null ? List.of() : List.copyOf(steps);
        }
    }
}
