package io.pgbaton.credentials.record;

import java.util.Locale;

/// A record that was not signed well: where it stood, under which key, and what was wrong. `dropped` tells whether it
/// was kept from its reader ([SignatureRules]).
public record RefusedRecord(String topic, String cluster, Reason reason, String details, boolean dropped) {

    public enum Reason {
        UNSIGNED,
        /// The header is none of ours, or what it signs is no record.
        MALFORMED,
        /// Its certificate is of another fleet, over, or revoked.
        UNTRUSTED,
        /// The signature does not fit the record.
        FORGED,
        /// Somebody signed what another one has to say.
        NOT_ENTITLED,
        /// It was signed long before Kafka took it: somebody kept it, or its writer's clock was wrong.
        OUTDATED,
        /// It was written before, and is there again.
        REPLAYED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public interface Listener {
        void refused(RefusedRecord record);
    }
}
