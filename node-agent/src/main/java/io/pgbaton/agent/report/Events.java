package io.pgbaton.agent.report;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import java.util.Map;

/// Publishes events about this node. Events are queued during a Kafka outage.
public interface Events {

    void emit(EventKind kind, Content content);

    /// Emits an event that may be emitted more than once, for example after a restart. The same `occurrence` always
    /// yields the same event ID.
    void emit(EventKind kind, String occurrence, Content content);

    /// Runs `action`, possibly on another thread, once Kafka has acknowledged all events emitted so far.
    default void afterDelivery(Runnable action) {
        action.run();
    }

    /// Returns the occurrence key of a fence, which the agent or its guard performs once per term. It includes the
    /// boot, because a recreated cluster reuses terms.
    static String fenced(String term, String boot) {
        return "fenced " + term + " in boot " + boot;
    }

    /// The content of an event: a sentence for operators and the same facts as structured data.
    record Content(boolean successful, String details, Map<String, String> data) {

        public static Content succeeded(String details, Map<String, String> data) {
            return new Content(true, details, data);
        }

        public static Content succeeded(String details) {
            return succeeded(details, Map.of());
        }

        public static Content failed(String details) {
            return new Content(false, details, Map.of());
        }

        public Severity severity(EventKind kind) {
            boolean escalate = !successful && kind.severity().compareTo(Severity.ERROR) < 0;
            return escalate ? Severity.ERROR : kind.severity();
        }
    }
}
