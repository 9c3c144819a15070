package io.pgbaton.agent.real;

import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.OsUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// A WAL archive in a directory. As in PostgreSQL's manual, its `archive_command` refuses to overwrite a file.
record TestArchive(Path directory) {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /// Conditions that a test switches on and off. Each is a file in the archive.
    enum Fault {
        /// Every file is rejected.
        DOWN,
        /// History files are accepted, and segments are rejected.
        FULL,
        /// The command blocks, and fails when the fault ends.
        HANGING
    }

    static TestArchive nextTo(PostgresServer server) throws IOException {
        Path directory = Files.createDirectories(server.dataDirectory().resolveSibling("archive"));
        OsUser.forServers().own(directory);
        return new TestArchive(directory);
    }

    /// Returns the lines for `postgresql.conf`.
    String[] settings() {
        String archive = "if [ -e @/HANGING ]; then touch @/blocked; while [ -e @/HANGING ]; do sleep 0.1; done;"
                + " exit 1; fi; case %f in *.history) ;; *) test ! -e @/FULL || exit;; esac;"
                + " test ! -e @/DOWN && test ! -e @/%f && cp %p @/%f.tmp && mv @/%f.tmp @/%f";
        return new String[] {
            "max_connections = 100",
            "wal_keep_size = 1GB",
            "archive_mode = on",
            "archive_command = '" + archive.replace("@", directory.toString()) + "'",
            "restore_command = 'cp " + file("%f") + " %p'"
        };
    }

    void start(Fault fault) throws IOException {
        Files.createFile(file(fault.name()));
    }

    void end(Fault fault) throws IOException {
        Files.delete(file(fault.name()));
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    /// Adds a file as another server would.
    void add(String name, byte[] content) throws IOException {
        Files.write(file(name), content);
        OsUser.forServers().own(file(name));
    }

    void awaitBlockedCommand() {
        await("a blocked archive_command").atMost(TIMEOUT).until(() -> Files.exists(file("blocked")));
    }

    /// Waits until `primary` has archived `names` and its queue is empty.
    void awaitArchived(TestNode primary, List<String> names) {
        await("the archive to have " + names)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(300))
                .until(() -> {
                    wakeArchiver(primary);
                    return names.stream().allMatch(name -> Files.exists(file(name))) && isQueueEmpty(primary);
                });
    }

    /// Cuts short the archiver's one-minute pause after a failure. A reload would not on PostgreSQL 13.
    static void wakeArchiver(TestNode primary) {
        for (long archiver : primary.server.processes().withTitle("postgres: archiver")) {
            primary.server.run("pg_ctl", "kill", "USR1", Long.toString(archiver));
        }
    }

    static boolean isQueueEmpty(TestNode node) {
        return node.server
                .query("SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name NOT LIKE '%.done'")
                .equals("0");
    }
}
