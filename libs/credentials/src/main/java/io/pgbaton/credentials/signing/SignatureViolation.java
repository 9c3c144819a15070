package io.pgbaton.credentials.signing;

import java.util.Locale;

/// A record that failed signature verification, with its topic, its key and the reason. `dropped` is true if it was
/// withheld from the consumer ([SignatureRules]).
public record SignatureViolation(String topic, String cluster, Reason reason, String details, boolean dropped) {

    public enum Reason {
        UNSIGNED,
        /// The signature header or the record cannot be parsed.
        MALFORMED,
        /// The certificate is from another fleet, expired or revoked.
        UNTRUSTED,
        /// The signature does not match the record.
        FORGED,
        /// The signer is not authorized to write this record.
        NOT_ENTITLED,
        /// The record was signed long before Kafka appended it: it was replayed, or the sender's clock was
        /// wrong.
        OUTDATED,
        /// The record is a duplicate of an earlier one.
        REPLAYED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public interface Listener {
        void refused(SignatureViolation record);
    }
}
