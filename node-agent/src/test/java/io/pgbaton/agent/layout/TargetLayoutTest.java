package io.pgbaton.agent.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TargetLayoutTest {

    private static final Path THERE = Path.of("/there/space");

    @TempDir
    Path root;

    private Path data;
    private Path space;
    private Path log;

    @BeforeEach
    void aServerWithATablespaceAndALinkedLog() throws IOException {
        data = Files.createDirectories(root.toRealPath().resolve("data"));
        space = Files.createDirectories(data.resolveSibling("space"));
        log = Files.createDirectories(data.resolveSibling("log"));
        write(space.resolve("PG_15_1/1/old"), "old");
        write(log.resolve("000000010000000000000001"), "old");
        write(log.resolve("lost+found/x"), "the disk's");
        Files.createDirectories(data.resolve("pg_tblspc"));
        Files.createSymbolicLink(data.resolve("pg_tblspc/16384"), space);
        Files.createSymbolicLink(data.resolve("pg_wal"), log);
    }

    private TargetLayout plan(Map<Path, Path> mapping) throws IOException {
        return TargetLayout.plan(Map.of("16384", THERE), mapping, Optional.empty(), ExistingLayout.of(data));
    }

    @Test
    void replacesExternalTablespaceAndWalInPlace() throws IOException {
        TargetLayout layout = plan(Map.of(THERE, Path.of("/configured/elsewhere")));
        assertThat(layout.mapping()).isEqualTo(Map.of(THERE, space.resolve("pgbaton-clone")));
        write(space.resolve("pgbaton-clone/left"), "by an earlier copy");
        layout.prepare();
        assertThat(space.resolve("pgbaton-clone")).doesNotExist();

        Path copy = data.resolveSibling("copy");
        Files.createDirectories(copy.resolve("pg_tblspc"));
        write(space.resolve("pgbaton-clone/PG_15_1/1/new"), "new");
        Files.createSymbolicLink(copy.resolve("pg_tblspc/16384"), space.resolve("pgbaton-clone"));
        write(log.resolve("pgbaton-clone/000000010000000000000009"), "new");
        Files.createSymbolicLink(copy.resolve("pg_wal"), log.resolve("pgbaton-clone"));
        layout.settle(copy);

        assertThat(copy.resolve("pg_tblspc/16384/PG_15_1/1/new")).hasContent("new");
        assertThat(copy.resolve("pg_tblspc/16384").toRealPath()).isEqualTo(space);
        assertThat(space.resolve("PG_15_1/1/old")).doesNotExist();
        assertThat(copy.resolve("pg_wal").toRealPath()).isEqualTo(log);
        assertThat(ExistingLayout.entries(log))
                .containsExactly(log.resolve("000000010000000000000009"), log.resolve("lost+found"));
    }

    @Test
    void keepsUnrelatedFiles() throws IOException {
        write(space.resolve("PG_13_1/1/kept"), "by pg_upgrade");
        write(log.resolve("other-cluster/000000010000000000000001"), "another server's");
        write(log.resolve("00000002.history"), "old");
        Path copy = data.resolveSibling("copy");
        Files.createDirectories(copy.resolve("pg_tblspc"));
        write(space.resolve("pgbaton-clone/PG_15_1/1/new"), "new");
        write(log.resolve("pgbaton-clone/000000010000000000000009"), "new");
        Files.createSymbolicLink(copy.resolve("pg_wal"), log.resolve("pgbaton-clone"));
        plan(Map.of()).settle(copy);

        assertThat(space.resolve("PG_13_1/1/kept")).hasContent("by pg_upgrade");
        assertThat(space.resolve("PG_15_1/1/old")).doesNotExist();
        assertThat(log.resolve("other-cluster/000000010000000000000001")).hasContent("another server's");
        assertThat(log.resolve("00000002.history")).doesNotExist();
        assertThat(log.resolve("000000010000000000000001")).doesNotExist();
    }

    @Test
    void movesCopiedWalToExistingWalDirectory() throws IOException {
        Path copy = data.resolveSibling("copy");
        Files.createDirectories(copy.resolve("pg_tblspc"));
        write(copy.resolve("pg_wal/archive_status/x.ready"), "");
        write(copy.resolve("pg_wal/000000010000000000000009"), "new");
        plan(Map.of()).settle(copy);
        assertThat(copy.resolve("pg_wal").toRealPath()).isEqualTo(log);
        assertThat(log.resolve("archive_status/x.ready")).exists();
        assertThat(log.resolve("000000010000000000000001")).doesNotExist();
    }

    @Test
    void usesConfiguredLocationsWithoutOldServer() {
        TargetLayout layout = TargetLayout.plan(
                Map.of("16384", THERE),
                Map.of(THERE, Path.of("/here/space")),
                Optional.of(Path.of("/here/log")),
                ExistingLayout.NONE);
        assertThat(layout.mapping()).isEqualTo(Map.of(THERE, Path.of("/here/space")));
        assertThat(layout.wal().orElseThrow().filled()).isEqualTo(Path.of("/here/log"));
    }

    @Test
    void reportsInsufficientDiskSpace() throws IOException {
        assertThat(DiskSpace.lacking(Map.of(data, 1L << 20))).isEmpty();
        assertThat(DiskSpace.lacking(Map.of(data.resolve("not/there/yet"), 1L << 60))
                        .orElseThrow())
                .startsWith("the clone needs 1099511627841 MB at " + data + " in addition to the existing data, but only ")
                .contains("pgbaton standby clone");
    }

    private static void write(Path file, String content) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, content);
    }
}
