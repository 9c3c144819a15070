package io.pgbaton.authority;

import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;

/// A time window in which expired certificates can be renewed, for a fleet that was shut down for longer than their
/// validity. During the window, any old component key that was not revoked can be used to obtain a certificate.
public record Readmission(CaDirectory directory, InstantSource clock) {

    private static final Duration UNLIMITED_GRACE = Duration.ofDays(3_650);

    /// Opens the window and returns its end.
    public Instant open(Duration length) {
        directory.requireCaHost();
        Instant until = clock.instant().plus(length);
        try {
            PrivateFile.write(directory.readmission(), until.toString());
            return until;
        } catch (IOException e) {
            throw new CredentialsException("failed to write " + directory.readmission() + ": " + e.getMessage());
        }
    }

    /// Returns how long after its expiry a certificate can be renewed.
    Duration grace() {
        try {
            boolean open = Files.exists(directory.readmission())
                    && clock.instant()
                            .isBefore(Instant.parse(
                                    Files.readString(directory.readmission()).strip()));
            return open ? UNLIMITED_GRACE : Duration.ZERO;
        } catch (IOException | DateTimeParseException e) {
            return Duration.ZERO;
        }
    }
}
