package io.pgbaton.agent.report;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import java.util.Map;

/// Publishes events about this node. Events are queued during a Kafka outage.
public interface Events {

    void announce(EventKind kind, Said said);

    /// Emits an event that may be emitted more than once, for example after a restart. The same `occurrence` always
    /// yields the same event ID.
    void announce(EventKind kind, String occurrence, Said said);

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
    record Said(boolean successful, String details, Map<String, String> data) {

        public static Said well(String details, Map<String, String> data) {
            return new Said(true, details, data);
        }

        public static Said well(String details) {
            return well(details, Map.of());
        }

        public static Said failed(String details) {
            return new Said(false, details, Map.of());
        }

        public Severity severity(EventKind kind) {
            boolean worse = !successful && kind.severity().compareTo(Severity.ERROR) < 0;
            return worse ? Severity.ERROR : kind.severity();
        }
    }
}
