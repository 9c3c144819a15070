package io.pgbaton.failover.enrol;

import io.pgbaton.authority.AuthorityJournal;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// Publishes each entry of the CA journal as an event, once, even across restarts. The CLI commands that revoke and
/// rotate keys do not connect to Kafka themselves. Not thread-safe.
final class JournalTeller {

    private static final long UNKNOWN = -1;

    private final AuthorityJournal journal;
    private final Audience audience;
    private long told = UNKNOWN;
    private long written = UNKNOWN;

    /// Implemented by [io.pgbaton.service.AuditTrail#tell].
    interface Audience {
        void tell(EventKind kind, ClusterId cluster, String details, Map<String, String> data);
    }

    JournalTeller(AuthorityJournal journal, Audience audience) {
        this.journal = journal;
        this.audience = audience;
    }

    private Path place() {
        return journal.folder().path().resolve("journal.told");
    }

    /// Publishes new entries and returns the error, if any. Entries are not repeated if the offset cannot be saved,
    /// for example on a full disk.
    Optional<String> look() {
        try {
            if (told == UNKNOWN) {
                written = Files.exists(place())
                        ? Long.parseLong(Files.readString(place()).strip())
                        : 0;
                told = written;
            }
            AuthorityJournal.Page page = journal.from(told);
            told = page.next();
            page.entries()
                    .forEach(entry -> EventKind.named(entry.kind())
                            .ifPresent(kind -> audience.tell(kind, entry.cluster(), entry.details(), entry.data())));
            if (told != written) {
                PrivateFile.write(place(), Long.toString(told).getBytes(StandardCharsets.US_ASCII));
                written = told;
            }
            return Optional.empty();
        } catch (IOException | NumberFormatException e) {
            return Optional.of(e.toString());
        }
    }
}
