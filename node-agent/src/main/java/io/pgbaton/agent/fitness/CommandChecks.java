package io.pgbaton.agent.fitness;

import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.ServerSettings;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.Defect.Impact;
import io.pgbaton.contracts.report.Role;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks the commands that only a primary or a promotion runs, and the progress of the archiver.
record CommandChecks(ServerContext server, ServerSettings settings, InstalledFiles installed) {

    private static final Duration STALLED = Duration.ofSeconds(60);
    private static final Pattern TARGET = Pattern.compile(">?(/[\\w./-]+)/[\\w.-]*%f[\\w.-]*");

    List<Defect> ofCommands() {
        List<Defect> defects = new ArrayList<>();
        missing("role_change_command", server.config().automation().hook()).ifPresent(defects::add);
        missing(
                        "failover_validation_command",
                        server.config().node().election().validation().command())
                .ifPresent(defects::add);
        if (archives()) {
            archiving().ifPresent(defects::add);
        }
        return defects;
    }

    private boolean archives() {
        return !settings.reloaded("archive_mode").equals("off");
    }

    private Optional<Defect> archiving() {
        String library = settings.next("archive_library");
        String command = settings.next("archive_command");
        if (!library.isEmpty()) {
            return installed.hasLibrary(library)
                    ? Optional.empty()
                    : Optional.of(Defect.of(
                            "archive_library",
                            Impact.DUTIES,
                            "lacks the library " + library + " of archive_library",
                            "install its package"));
        }
        if (command.isBlank()) {
            return Optional.of(Defect.of(
                    "archive_command",
                    Impact.DUTIES,
                    "has archive_mode enabled without an archive_command, so WAL accumulates on it as the primary",
                    "set archive_command"));
        }
        return missing("archive_command", command).or(() -> unwritableTarget(command));
    }

    private Optional<Defect> missing(String setting, String command) {
        return installed
                .missingProgram(command)
                .map(program -> Defect.of(
                        setting,
                        Impact.DUTIES,
                        "cannot run " + program + " of " + setting,
                        "install the program, or correct the setting"));
    }

    /// Only a plain copy is certain to need an existing local directory.
    private static Optional<Defect> unwritableTarget(String command) {
        return InstalledFiles.simpleCommands(command).stream()
                .takeWhile(words -> words.getFirst().matches("(.*/)?(test|\\[|cp|cat|rsync|gzip|zstd|lz4|xz)"))
                .filter(words -> words.contains("%p"))
                .map(words -> TARGET.matcher(words.getLast()))
                .filter(Matcher::matches)
                .map(target -> Path.of(target.group(1)))
                .filter(directory -> !Files.isWritable(directory))
                .findFirst()
                .map(directory -> Defect.of(
                        "archive_command",
                        Impact.DUTIES,
                        "cannot write to " + directory + ", the target of archive_command",
                        "create or mount that directory"));
    }

    /// Returns how long a file has been waiting without any being archived. `pg_stat_archiver` shows no failure for a
    /// command that hangs, is empty or exits with a status above 125.
    Duration archiverIdleTime(Connection connection) throws SQLException {
        if (!archives() || !server.observer().last().runsAs(Role.PRIMARY)) {
            return Duration.ZERO;
        }
        long now = System.currentTimeMillis();
        Path queue = server.directory().wal().resolve("archive_status");
        String[] files = queue.toFile().list();
        if (files == null) {
            throw new IllegalStateException("cannot list " + queue);
        }
        long queued = Stream.of(files)
                .filter(name -> name.endsWith(".ready"))
                .min(Comparator.naturalOrder())
                .map(name -> queue.resolve(name).toFile().lastModified())
                .filter(time -> time > 0)
                .orElse(now);
        String archived = Jdbc.column(
                        connection,
                        "SELECT coalesce(extract(epoch FROM last_archived_time) * 1000, 0)::bigint FROM pg_catalog.pg_stat_archiver")
                .getFirst();
        return Duration.ofMillis(now - Math.max(queued, Long.parseLong(archived)));
    }

    static List<Defect> ofArchiver(Duration idle) {
        return idle.compareTo(STALLED) < 0
                ? List.of()
                : List.of(Defect.of(
                        Defect.ARCHIVER_STALLED,
                        Impact.WARNING,
                        "has archived nothing for over a minute although WAL is waiting",
                        "check the server log, and whether archive_command hangs"));
    }
}
