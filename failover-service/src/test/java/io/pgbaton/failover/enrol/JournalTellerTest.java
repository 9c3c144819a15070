package io.pgbaton.failover.enrol;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.authority.AuthorityFolder;
import io.pgbaton.authority.AuthorityJournal;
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

class JournalTellerTest {

    @Test
    void publishesEachEntryOnceAcrossRestarts(@TempDir Path folder) {
        AuthorityJournal journal = new AuthorityJournal(new AuthorityFolder(folder), InstantSource.system());
        List<String> told = new ArrayList<>();
        JournalTeller.Audience audience = (kind, cluster, details, data) -> told.add(kind + " " + cluster + " " + data);
        assertThat(new JournalTeller(journal, audience).look()).isEmpty();

        journal.add(
                EventKind.CREDENTIALS_REVOKED, new ClusterId("orders"), "node 1 was revoked", Map.of("principal", "alice"));
        new JournalTeller(journal, audience).look();
        new JournalTeller(journal, audience).look();
        journal.add(EventKind.KEY_ROTATED, ClusterId.FLEET, "a new key", Map.of());
        new JournalTeller(journal, audience).look();

        assertThat(told)
                .containsExactly("CREDENTIALS_REVOKED orders {principal=alice}", "KEY_ROTATED pgbaton-fleet {}");
    }

    @Test
    void publishesOnceWhenPositionCannotBeSaved(@TempDir Path folder) throws IOException {
        AuthorityJournal journal = new AuthorityJournal(new AuthorityFolder(folder), InstantSource.system());
        List<String> told = new ArrayList<>();
        JournalTeller teller = new JournalTeller(journal, (kind, _, _, _) -> told.add(kind.name()));
        journal.add(EventKind.KEY_ROTATED, ClusterId.FLEET, "a new key", Map.of());
        // blocks the file that stores the published position
        Path place = Files.createDirectory(folder.resolve("journal.told"));
        Files.createFile(place.resolve("x"));
        assertThat(teller.look()).isPresent();
        assertThat(teller.look()).isPresent();

        Files.delete(place.resolve("x"));
        Files.delete(place);
        assertThat(teller.look()).isEmpty();
        assertThat(new JournalTeller(journal, (kind, _, _, _) -> told.add(kind.name())).look())
                .isEmpty();
        assertThat(told).containsExactly("KEY_ROTATED");
    }
}
