package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreservedFilesTest {

    @TempDir
    Path root;

    @Test
    void restoresCertificatesIncludedFilesAndSymlinks() throws IOException {
        Path data = server("data", "mine");
        Files.createSymbolicLink(data.resolve("linked.conf"), root.resolve("elsewhere.conf"));
        Files.setPosixFilePermissions(data.resolve("server.key"), PosixFilePermissions.fromString("rw-------"));
        PreservedFiles preserved = new PreservedFiles(data, root.resolve("state"));
        Files.createDirectories(root.resolve("state"));
        preserved.save();

        Path other = server("other", "theirs");
        write(other.resolve("conf.d/20-theirs.conf"), "theirs");
        preserved.restoreInto(other);

        assertThat(other.resolve("server.key")).hasContent("mine");
        assertThat(Files.getPosixFilePermissions(other.resolve("server.key")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(other.resolve("conf.d/10.conf")).hasContent("mine");
        assertThat(other.resolve("conf.d/20-theirs.conf")).doesNotExist();
        assertThat(other.resolve("pg_hba.conf")).hasContent("mine");
        assertThat(Files.readSymbolicLink(other.resolve("linked.conf"))).isEqualTo(root.resolve("elsewhere.conf"));
        assertThat(other.resolve("base/1")).hasContent("theirs");
        assertThat(other.resolve("pg_wal/1")).hasContent("theirs");
    }

    @Test
    void restoresIncludedFilesWithPgPrefix() throws IOException {
        Path data = server("data", "mine");
        Files.createDirectories(root.resolve("state"));
        write(data.resolve("pg_hba_local.conf"), "mine");
        write(data.resolve("pg_hba.d/10-office.conf"), "mine");
        write(data.resolve("pg_memory.conf"), "mine");
        write(data.resolve("pg_upgrade_output.d/log"), "mine");
        PreservedFiles preserved = new PreservedFiles(data, root.resolve("state"));
        preserved.save();

        Path other = server("other", "theirs");
        preserved.restoreInto(other);
        assertThat(other.resolve("pg_hba_local.conf")).hasContent("mine");
        assertThat(other.resolve("pg_hba.d/10-office.conf")).hasContent("mine");
        assertThat(other.resolve("pg_memory.conf")).hasContent("mine");
        assertThat(other.resolve("pg_upgrade_output.d")).doesNotExist();
    }

    /// After the first save, the data directory may contain files of the other server.
    @Test
    void doesNotOverwriteSavedFilesUntilDiscarded() throws IOException {
        Path data = server("data", "mine");
        Files.createDirectories(root.resolve("state"));
        new PreservedFiles(data, root.resolve("state")).save();
        write(data.resolve("postgresql.conf"), "theirs");

        PreservedFiles later = new PreservedFiles(data, root.resolve("state"));
        later.save();
        later.restoreInto(data);
        assertThat(data.resolve("postgresql.conf")).hasContent("mine");

        later.discard();
        assertThat(later.areSaved()).isFalse();
        write(data.resolve("postgresql.conf"), "changed");
        later.save();
        later.restoreInto(data);
        assertThat(data.resolve("postgresql.conf")).hasContent("changed");
    }

    @Test
    void reportsOversizedDirectoryBeforeCopying() throws IOException {
        Path data = server("data", "mine");
        Files.createDirectories(root.resolve("state"));
        PreservedFiles preserved = new PreservedFiles(data, root.resolve("state"));
        write(data.resolve("archive/1"), "");
        sparse(data.resolve("archive/2"), 250);
        assertThat(preserved.problem()).isEmpty();

        sparse(data.resolve("archive/3"), 16);
        assertThat(preserved.problem().orElseThrow())
                .contains("at most 256 MB can be preserved")
                .endsWith("move " + data.resolve("archive") + " (266 MB) out of the data directory");
        assertThatThrownBy(preserved::save).hasMessageContaining("out of the data directory");
        assertThat(root.resolve("state")).isEmptyDirectory();
    }

    @Test
    void skipsServerLogsAndCoreDumps() throws IOException {
        Path data = server("data", "mine");
        Files.createDirectories(root.resolve("state"));
        write(data.resolve("current_logfiles"), "csvlog logs/monday.csv\n");
        sparse(data.resolve("logs/monday.csv"), 300);
        sparse(data.resolve("core.4711"), 300);
        sparse(data.resolve("conf.d/server.log"), 300);
        PreservedFiles preserved = new PreservedFiles(data, root.resolve("state"));
        preserved.save();

        Path other = Files.createDirectories(root.resolve("other"));
        preserved.restoreInto(other);
        assertThat(other.resolve("conf.d")).isDirectoryNotContaining("glob:**.log");
        assertThat(other.resolve("logs")).doesNotExist();
        assertThat(other.resolve("core.4711")).doesNotExist();
    }

    private static void sparse(Path file, long megabytes) throws IOException {
        write(file, "");
        try (RandomAccessFile all = new RandomAccessFile(file.toFile(), "rw")) {
            all.setLength(megabytes << 20);
        }
    }

    private Path server(String name, String content) throws IOException {
        Path data = Files.createDirectories(root.resolve(name));
        for (String file : new String[] {
            "PG_VERSION", "base/1", "pg_wal/1", "postgresql.conf", "pg_hba.conf", "server.key", "conf.d/10.conf"
        }) {
            write(data.resolve(file), content);
        }
        return data;
    }

    private static void write(Path file, String content) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, content);
    }
}
