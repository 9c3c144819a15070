package io.pgbaton.failover.http;

import io.pgbaton.authority.CaJournal;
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
final class CaJournalPublisher {

    private static final long UNKNOWN = -1;

    private final CaJournal journal;
    private final EventSink sink;
    private long publishedOffset = UNKNOWN;
    private long savedOffset = UNKNOWN;

    /// Implemented by [io.pgbaton.service.AuditTrail#tell].
    interface EventSink {
        void publish(EventKind kind, ClusterId cluster, String details, Map<String, String> data);
    }

    CaJournalPublisher(CaJournal journal, EventSink sink) {
        this.journal = journal;
        this.sink = sink;
    }

    private Path offsetFile() {
        return journal.folder().path().resolve("journal.told");
    }

    /// Publishes new entries and returns the error, if any. Entries are not repeated if the offset cannot be saved,
    /// for example on a full disk.
    Optional<String> poll() {
        try {
            if (publishedOffset == UNKNOWN) {
                savedOffset = Files.exists(offsetFile())
                        ? Long.parseLong(Files.readString(offsetFile()).strip())
                        : 0;
                publishedOffset = savedOffset;
            }
            CaJournal.Page page = journal.from(publishedOffset);
            publishedOffset = page.next();
            page.entries()
                    .forEach(entry -> EventKind.named(entry.kind())
                            .ifPresent(kind -> sink.publish(kind, entry.cluster(), entry.details(), entry.data())));
            if (publishedOffset != savedOffset) {
                PrivateFile.write(offsetFile(), Long.toString(publishedOffset).getBytes(StandardCharsets.US_ASCII));
                savedOffset = publishedOffset;
            }
            return Optional.empty();
        } catch (IOException | NumberFormatException e) {
            return Optional.of(e.toString());
        }
    }
}
