package io.pgbaton.agent.clone;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopySiteTest {

    @TempDir
    Path parent;

    private Path data;

    @BeforeEach
    void createOldServer() throws IOException {
        data = parent.toRealPath().resolve("data");
        server(data, "old");
    }

    @Test
    void copyIsSealedUntilCompleteAndThenReplacesOldDirectory() throws IOException {
        StagingArea site = StagingArea.of(data);
        site.prepare();
        assertThat(site.copy()).isEqualTo(data.resolveSibling("data.pgbaton-clone"));
        server(site.copy(), "new");
        assertThat(CopySeal.isSealed(site.copy())).isTrue();
        assertThat(site.isComplete()).isFalse();

        CopySeal.unseal(site.copy());
        assertThat(site.isComplete()).isTrue();
        site.install();

        assertThat(Files.readString(data.resolve("base/rows"))).isEqualTo("new");
        assertThat(DirectoryTrees.entries(parent)).containsExactly(parent.resolve("data"));
    }

    @Test
    void recoversFromCrashBetweenRenames() throws IOException {
        StagingArea site = StagingArea.of(data);
        site.prepare();
        server(site.copy(), "new");
        CopySeal.unseal(site.copy());
        Files.move(data, parent.resolve("data.pgbaton-replaced"));

        StagingArea after = StagingArea.of(data);
        assertThat(after.isComplete()).isTrue();
        after.install();

        assertThat(Files.readString(data.resolve("base/rows"))).isEqualTo("new");
        assertThat(DirectoryTrees.entries(parent)).containsExactly(parent.resolve("data"));
    }

    @Test
    void inPlaceCopyReplacesEveryEntry() throws IOException {
        Files.writeString(data.resolve("only-in-the-old"), "");
        StagingArea site = new StagingArea.Nested(data);
        site.prepare();
        server(site.copy(), "new");
        CopySeal.unseal(site.copy());
        site.install();

        assertThat(Files.readString(data.resolve("base/rows"))).isEqualTo("new");
        assertThat(DirectoryTrees.entries(data))
                .containsExactlyInAnyOrder(data.resolve("base"), data.resolve("PG_VERSION"));
        assertThat(CopySeal.isSealed(data)).isFalse();
    }

    /// The root of a file system has `lost+found`, which only root can move.
    @Test
    void leavesLostAndFoundInPlace() throws IOException {
        Path found = Files.createDirectory(data.resolve("lost+found"));
        Object inode = Files.getAttribute(found, "unix:ino");
        StagingArea.Nested site = new StagingArea.Nested(data);
        site.prepare();
        server(site.copy(), "new");
        CopySeal.unseal(site.copy());
        site.install();

        assertThat(Files.readString(data.resolve("base/rows"))).isEqualTo("new");
        assertThat(Files.getAttribute(found, "unix:ino")).isEqualTo(inode);

        Files.createDirectory(data.resolve("pgbaton-replaced"));
        Files.move(data.resolve("PG_VERSION"), data.resolve("pgbaton-replaced/PG_VERSION"));
        site.clear();
        assertThat(DirectoryTrees.entries(data)).containsExactly(found);
    }

    @Test
    void clearsBothAfterCrashDuringMove() throws IOException {
        StagingArea.Nested site = new StagingArea.Nested(data);
        site.prepare();
        server(site.copy(), "new");
        CopySeal.seal(data);
        Files.createDirectory(data.resolve("pgbaton-replaced"));
        Files.move(data.resolve("PG_VERSION"), data.resolve("pgbaton-replaced/PG_VERSION"));
        Files.move(data.resolve("base"), data.resolve("pgbaton-replaced/base"));
        Files.move(site.copy().resolve("base"), data.resolve("base"));

        assertThat(site.isComplete()).isFalse();
        site.clear();

        assertThat(DirectoryTrees.entries(data)).isEmpty();
    }

    @Test
    void keepsOldServerAfterCrashBeforeMove() throws IOException {
        StagingArea.Nested site = new StagingArea.Nested(data);
        site.prepare();
        server(site.copy(), "new");

        assertThat(site.isComplete()).isFalse();
        site.clear();

        assertThat(Files.readString(data.resolve("base/rows"))).isEqualTo("old");
        assertThat(DirectoryTrees.entries(data))
                .containsExactlyInAnyOrder(data.resolve("base"), data.resolve("PG_VERSION"));
    }

    @Test
    void onlyRemovesSealAfterCrashAtLastStep() throws IOException {
        StagingArea.Nested site = new StagingArea.Nested(data);
        Files.createDirectory(site.copy());
        Files.createDirectory(data.resolve("pgbaton-replaced"));
        CopySeal.seal(data);

        assertThat(site.isComplete()).isTrue();
        site.install();

        assertThat(CopySeal.isSealed(data)).isFalse();
        assertThat(DirectoryTrees.entries(data))
                .containsExactlyInAnyOrder(data.resolve("base"), data.resolve("PG_VERSION"));
    }

    @Test
    void deleteDoesNotFollowSymbolicLinks() throws IOException {
        Path space = Files.createDirectories(parent.resolve("space/PG_15"));
        Files.createDirectories(data.resolve("pg_tblspc"));
        Files.createSymbolicLink(data.resolve("pg_tblspc/16385"), space.getParent());
        Files.createSymbolicLink(data.resolve("broken"), parent.resolve("nowhere"));
        DirectoryTrees.delete(data);
        assertThat(data).doesNotExist();
        assertThat(space).isDirectory();
    }

    @Test
    void parsesMountPointWithSpaces() {
        assertThat(MountPoints.mountPointOf("36 35 98:0 / /srv/data\\040one rw,noatime shared:1 - ext4 /dev/sdb rw"))
                .isEqualTo("/srv/data one");
        assertThat(MountPoints.contain(Path.of("/proc"))).isTrue();
        assertThat(MountPoints.contain(parent)).isFalse();
    }

    private static void server(Path directory, String rows) throws IOException {
        Files.createDirectories(directory.resolve("base"));
        Files.setPosixFilePermissions(directory.resolve("base"), PosixFilePermissions.fromString("rwx------"));
        Files.writeString(directory.resolve("PG_VERSION"), "15\n");
        Files.writeString(directory.resolve("base/rows"), rows);
    }
}
