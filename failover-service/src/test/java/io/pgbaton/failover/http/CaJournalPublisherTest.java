package io.pgbaton.failover.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CaJournal;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CaJournalPublisherTest {

    @Test
    void publishesEachEntryOnceAcrossRestarts(@TempDir Path directory) {
        CaJournal journal = new CaJournal(new CaDirectory(directory), InstantSource.system());
        List<String> published = new ArrayList<>();
        CaJournalPublisher.EventSink sink =
                (kind, cluster, details, data) -> published.add(kind + " " + cluster + " " + data);
        assertThat(new CaJournalPublisher(journal, sink).poll()).isEmpty();

        journal.add(
                EventKind.CREDENTIALS_REVOKED,
                new ClusterId("orders"),
                "node 1 was revoked",
                Map.of("principal", "alice"));
        new CaJournalPublisher(journal, sink).poll();
        new CaJournalPublisher(journal, sink).poll();
        journal.add(EventKind.KEY_ROTATED, ClusterId.FLEET, "a new key", Map.of());
        new CaJournalPublisher(journal, sink).poll();

        assertThat(published)
                .containsExactly("CREDENTIALS_REVOKED orders {principal=alice}", "KEY_ROTATED pgbaton-fleet {}");
    }

    @Test
    void publishesOnceWhenPositionCannotBeSaved(@TempDir Path directory) throws IOException {
        CaJournal journal = new CaJournal(new CaDirectory(directory), InstantSource.system());
        List<String> published = new ArrayList<>();
        CaJournalPublisher publisher = new CaJournalPublisher(journal, (kind, _, _, _) -> published.add(kind.name()));
        journal.add(EventKind.KEY_ROTATED, ClusterId.FLEET, "a new key", Map.of());
        // blocks the file that stores the published position
        Path obstacle = Files.createDirectory(directory.resolve("journal.told"));
        Files.createFile(obstacle.resolve("x"));
        assertThat(publisher.poll()).isPresent();
        assertThat(publisher.poll()).isPresent();

        Files.delete(obstacle.resolve("x"));
        Files.delete(obstacle);
        assertThat(publisher.poll()).isEmpty();
        assertThat(new CaJournalPublisher(journal, (kind, _, _, _) -> published.add(kind.name())).poll())
                .isEmpty();
        assertThat(published).containsExactly("KEY_ROTATED");
    }
}
