package io.pgbaton.agent.clone;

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

    private static final Path UPSTREAM_TABLESPACE = Path.of("/there/space");

    @TempDir
    Path root;

    private Path data;
    private Path tablespace;
    private Path wal;

    @BeforeEach
    void createServerWithTablespaceAndLinkedWal() throws IOException {
        data = Files.createDirectories(root.toRealPath().resolve("data"));
        tablespace = Files.createDirectories(data.resolveSibling("space"));
        wal = Files.createDirectories(data.resolveSibling("log"));
        write(tablespace.resolve("PG_15_1/1/old"), "old");
        write(wal.resolve("000000010000000000000001"), "old");
        write(wal.resolve("lost+found/x"), "the disk's");
        Files.createDirectories(data.resolve("pg_tblspc"));
        Files.createSymbolicLink(data.resolve("pg_tblspc/16384"), tablespace);
        Files.createSymbolicLink(data.resolve("pg_wal"), wal);
    }

    private TargetLayout plan(Map<Path, Path> mapping) throws IOException {
        return TargetLayout.plan(
                Map.of("16384", UPSTREAM_TABLESPACE), mapping, Optional.empty(), ExistingLayout.of(data));
    }

    @Test
    void replacesExternalTablespaceAndWalInPlace() throws IOException {
        TargetLayout layout = plan(Map.of(UPSTREAM_TABLESPACE, Path.of("/configured/elsewhere")));
        assertThat(layout.mapping()).isEqualTo(Map.of(UPSTREAM_TABLESPACE, tablespace.resolve("pgbaton-clone")));
        write(tablespace.resolve("pgbaton-clone/left"), "by an earlier copy");
        layout.prepare();
        assertThat(tablespace.resolve("pgbaton-clone")).doesNotExist();

        Path copy = data.resolveSibling("copy");
        Files.createDirectories(copy.resolve("pg_tblspc"));
        write(tablespace.resolve("pgbaton-clone/PG_15_1/1/new"), "new");
        Files.createSymbolicLink(copy.resolve("pg_tblspc/16384"), tablespace.resolve("pgbaton-clone"));
        write(wal.resolve("pgbaton-clone/000000010000000000000009"), "new");
        Files.createSymbolicLink(copy.resolve("pg_wal"), wal.resolve("pgbaton-clone"));
        layout.install(copy);

        assertThat(copy.resolve("pg_tblspc/16384/PG_15_1/1/new")).hasContent("new");
        assertThat(copy.resolve("pg_tblspc/16384").toRealPath()).isEqualTo(tablespace);
        assertThat(tablespace.resolve("PG_15_1/1/old")).doesNotExist();
        assertThat(copy.resolve("pg_wal").toRealPath()).isEqualTo(wal);
        assertThat(ExistingLayout.entries(wal))
                .containsExactly(wal.resolve("000000010000000000000009"), wal.resolve("lost+found"));
    }

    @Test
    void keepsUnrelatedFiles() throws IOException {
        write(tablespace.resolve("PG_13_1/1/kept"), "by pg_upgrade");
        write(wal.resolve("other-cluster/000000010000000000000001"), "another server's");
        write(wal.resolve("00000002.history"), "old");
        Path copy = data.resolveSibling("copy");
        Files.createDirectories(copy.resolve("pg_tblspc"));
        write(tablespace.resolve("pgbaton-clone/PG_15_1/1/new"), "new");
        write(wal.resolve("pgbaton-clone/000000010000000000000009"), "new");
        Files.createSymbolicLink(copy.resolve("pg_wal"), wal.resolve("pgbaton-clone"));
        plan(Map.of()).install(copy);

        assertThat(tablespace.resolve("PG_13_1/1/kept")).hasContent("by pg_upgrade");
        assertThat(tablespace.resolve("PG_15_1/1/old")).doesNotExist();
        assertThat(wal.resolve("other-cluster/000000010000000000000001")).hasContent("another server's");
        assertThat(wal.resolve("00000002.history")).doesNotExist();
        assertThat(wal.resolve("000000010000000000000001")).doesNotExist();
    }

    @Test
    void movesCopiedWalToExistingWalDirectory() throws IOException {
        Path copy = data.resolveSibling("copy");
        Files.createDirectories(copy.resolve("pg_tblspc"));
        write(copy.resolve("pg_wal/archive_status/x.ready"), "");
        write(copy.resolve("pg_wal/000000010000000000000009"), "new");
        plan(Map.of()).install(copy);
        assertThat(copy.resolve("pg_wal").toRealPath()).isEqualTo(wal);
        assertThat(wal.resolve("archive_status/x.ready")).exists();
        assertThat(wal.resolve("000000010000000000000001")).doesNotExist();
    }

    @Test
    void usesConfiguredLocationsWithoutOldServer() {
        TargetLayout layout = TargetLayout.plan(
                Map.of("16384", UPSTREAM_TABLESPACE),
                Map.of(UPSTREAM_TABLESPACE, Path.of("/here/space")),
                Optional.of(Path.of("/here/log")),
                ExistingLayout.NONE);
        assertThat(layout.mapping()).isEqualTo(Map.of(UPSTREAM_TABLESPACE, Path.of("/here/space")));
        assertThat(layout.wal().orElseThrow().stagingDirectory()).isEqualTo(Path.of("/here/log"));
    }

    @Test
    void reportsInsufficientDiskSpace() throws IOException {
        assertThat(DiskSpace.shortage(Map.of(data, 1L << 20))).isEmpty();
        assertThat(DiskSpace.shortage(Map.of(data.resolve("not/there/yet"), 1L << 60))
                        .orElseThrow())
                .startsWith(
                        "the clone needs 1099511627841 MB at " + data + " in addition to the existing data, but only ")
                .contains("pgbaton standby clone");
    }

    private static void write(Path file, String content) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, content);
    }
}
