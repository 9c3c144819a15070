package io.pgbaton.failover.evidence;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Marker;

/// The progress of proving that a node is silent (rule F2). The proof is a marker that is sent after the silence
/// timeout and read back with no heartbeat of the node before it.
public sealed interface Barrier {

    record None() implements Barrier {}

    /// `first` is the first marker for this silence, and `at` is when the last one was sent. If Kafka is slow, the
    /// first marker may be read after another was sent, and is still a valid proof.
    record Sent(NodeId silent, Marker first, MonotonicTime at) implements Barrier {}

    record Passed(NodeId silent) implements Barrier {}

    /// A heartbeat from the silent node restarts the silence and voids the proof.
    default Barrier afterHeartbeat(NodeId node) {
        return switch (this) {
            case None none -> none;
            case Sent(NodeId silent, Marker _, MonotonicTime _) when silent.equals(node) -> new None();
            case Passed(NodeId silent) when silent.equals(node) -> new None();
            case Sent sent -> sent;
            case Passed passed -> passed;
        };
    }

    default Barrier sent(NodeId silent, Marker marker, MonotonicTime now) {
        return this instanceof Sent(NodeId before, Marker first, MonotonicTime _) && before.equals(silent)
                ? new Sent(silent, first, now)
                : new Sent(silent, marker, now);
    }

    /// Whether this marker belongs to this silence and this service process.
    default boolean awaits(Marker marker) {
        return this instanceof Sent(NodeId _, Marker first, MonotonicTime _)
                && marker.writer().equals(first.writer())
                && marker.number() >= first.number();
    }

    /// An awaited marker was read back.
    default Barrier passed() {
        return switch (this) {
            case Sent(NodeId silent, Marker _, MonotonicTime _) -> new Passed(silent);
            case None none -> none;
            case Passed passed -> passed;
        };
    }
}
