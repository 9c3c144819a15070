package io.pgbaton.authority.join;

import io.pgbaton.authority.AuthorityFolder;
import io.pgbaton.credentials.CredentialsProblem;
import io.pgbaton.credentials.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;

/// A time window in which expired certificates can be renewed, for a fleet that was shut down for longer than their
/// validity. During the window, any old component key that was not revoked can be used to obtain a certificate.
public record Readmission(AuthorityFolder folder, InstantSource clock) {

    private static final Duration HOWEVER_LONG = Duration.ofDays(3_650);

    /// Opens the window and returns its end.
    public Instant open(Duration length) {
        Instant until = clock.instant().plus(length);
        try {
            PrivateFile.write(folder.readmission(), until.toString().getBytes(StandardCharsets.US_ASCII));
            return until;
        } catch (IOException e) {
            throw new CredentialsProblem("failed to write " + folder.readmission() + ": " + e.getMessage());
        }
    }

    /// Returns how long after its expiry a certificate can be renewed.
    Duration grace() {
        try {
            boolean open = Files.exists(folder.readmission())
                    && clock.instant()
                            .isBefore(Instant.parse(
                                    Files.readString(folder.readmission()).strip()));
            return open ? HOWEVER_LONG : Duration.ZERO;
        } catch (IOException | DateTimeParseException e) {
            return Duration.ZERO;
        }
    }
}
