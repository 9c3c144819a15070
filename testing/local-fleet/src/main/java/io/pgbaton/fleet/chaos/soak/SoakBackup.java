package io.pgbaton.fleet.chaos.soak;

import io.pgbaton.fleet.chaos.PgbenchDatabase;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.TestDirectories;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A base backup and a slow WAL archive in `directory`, from which the agents clone. Both exist only between [#take]
/// and [#discard]. At other times, the agents fall back to `pg_basebackup`.
record SoakBackup(Path directory) {
    /// A requested clone does not fall back, so the command streams the copy itself until [#finishSetup].
    List<String> agentLines(PostgresBinaries postgres) {
        String target = " \"$PGBATON_CLONE_DIRECTORY\"";
        String restore = "cp -a " + base() + "/." + target;
        String stream = postgres.program("pg_basebackup") + " -c fast -d \"$PGBATON_CLONE_SOURCE\" -D" + target;
        return List.of(
                "clone_command = 'if test -e " + setupMarker() + "; then " + restore + "; else " + stream + "; fi'",
                "clone_restore_command = 'test -e " + archive() + "/%f && sleep 1 && cp " + archive() + "/%f %p'");
    }

    void finishSetup() {
        TestDirectories.create(setupMarker());
    }

    String archiveCommand() {
        String file = archive() + "/%f";
        return "test ! -d " + archive() + " || { cp %p " + file + ".$$ && mv " + file + ".$$ " + file + "; }";
    }

    void take(PgbenchDatabase database, NodePlan primary) {
        String owner = "--reference=" + database.fleet().folder().dataDirectory(primary);
        run(List.of(
                "chown",
                owner,
                directory.toString(),
                TestDirectories.create(archive()).toString()));
        run(database.command(
                primary, Secrets.SUPERUSER, "pg_basebackup", "--pgdata=" + base(), "--checkpoint=fast", "--no-sync"));
        run(List.of("chown", "--recursive", owner, base().toString()));
    }

    void discard() {
        TestDirectories.delete(base());
        if (Files.exists(archive())) {
            // The archiver may be adding a file.
            run(List.of("mv", archive().toString(), base().toString()));
            TestDirectories.delete(base());
        }
    }

    private Path setupMarker() {
        return directory.resolve("set-up");
    }

    private Path base() {
        return directory.resolve("base");
    }

    private Path archive() {
        return directory.resolve("archive");
    }

    private static void run(List<String> command) {
        ExternalCommand.run(PgbenchDatabase.TIMEOUT, command);
    }
}
