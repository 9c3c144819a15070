package io.pgbaton.authority.rotation;

import io.pgbaton.credentials.CredentialsProblem;
import io.pgbaton.credentials.renewal.RenewalSchedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// The three steps of a key rotation. Each step is idempotent.
public interface KeyRotation {

    /// Twice the interval at which components poll for changes.
    Duration SPREAD = RenewalSchedule.LOOK_EVERY.multipliedBy(2);

    /// Creates the new key and distributes it.
    RotationStep prepare();

    /// Starts using the new key. The old key remains valid.
    RotationStep use();

    /// Invalidates the old key.
    RotationStep finish();

    /// Describes the state of the rotation, or returns empty if none is in progress.
    Optional<String> underWay();

    /// Returns the time by which all components have received the last change to `file`.
    static Instant knownFrom(Path file) {
        return writtenAt(file).plus(SPREAD);
    }

    static Instant writtenAt(Path file) {
        try {
            return Files.getLastModifiedTime(file).toInstant();
        } catch (IOException e) {
            throw new CredentialsProblem("failed to read " + file + ": " + e.getMessage());
        }
    }

    /// Returns a step that may run at `when` or later.
    static RotationStep from(Instant when, Instant now, String says, Runnable deed) {
        return now.isBefore(when)
                ? new RotationStep.TooEarly("components poll for new keys every few minutes: run this step after " + when, deed)
                : new RotationStep.Due(says, deed);
    }

    interface Writing {
        void run() throws IOException;
    }

    static Runnable writing(Writing work) {
        return () -> {
            try {
                work.run();
            } catch (IOException e) {
                throw new CredentialsProblem("failed to rotate the key; repeat this step: " + e);
            }
        };
    }
}
