package io.pgbaton.authority.rotation;

import io.pgbaton.authority.SecurityDirectory;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.renewal.RenewalSchedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/// The three steps of a key rotation. Each step is idempotent.
public interface KeyRotation {

    /// Twice the interval at which components poll for changes.
    Duration PROPAGATION_TIME = RenewalSchedule.POLL_INTERVAL.multipliedBy(2);

    /// Returns the rotation of each key, by the key's name in `pgbaton security rotate`.
    static Map<String, KeyRotation> all(SecurityDirectory fleet, InstantSource clock) {
        return Map.of(
                "authority", new CaRotation(fleet, clock),
                "decisions", new DecisionRotation(fleet, clock),
                "heartbeats", new HeartbeatRotation(fleet, clock),
                "tokens", new TokenRotation(fleet, clock));
    }

    /// Creates the new key and distributes it.
    RotationStep prepare();

    /// Starts using the new key. The old key remains valid.
    RotationStep use();

    /// Invalidates the old key.
    RotationStep finish();

    /// Describes the state of the rotation, or returns empty if none is in progress.
    Optional<String> progress();

    /// Returns the time by which all components have received the last change to `file`.
    static Instant propagatedAt(Path file) {
        return writtenAt(file).plus(PROPAGATION_TIME);
    }

    static Instant writtenAt(Path file) {
        try {
            return Files.getLastModifiedTime(file).toInstant();
        } catch (IOException e) {
            throw new CredentialsException("failed to read " + file + ": " + e.getMessage());
        }
    }

    /// Returns a step that may run at `when` or later.
    static RotationStep notBefore(Instant when, Instant now, String message, Runnable action) {
        return now.isBefore(when)
                ? new RotationStep.TooEarly(
                        "components poll for new keys every few minutes: run this step after " + when, action)
                : new RotationStep.Due(message, action);
    }

    interface FileOperation {
        void run() throws IOException;
    }

    static Runnable unchecked(FileOperation work) {
        return () -> {
            try {
                work.run();
            } catch (IOException e) {
                throw new CredentialsException("failed to rotate the key; repeat this step: " + e);
            }
        };
    }
}
