package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.agent.health.WorkMeter;
import io.pgbaton.agent.move.MoveScope;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.LocalPostgres;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.agent.postgres.wal.AbandonedWal;
import io.pgbaton.agent.postgres.wal.CommonSegments;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.WorkProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// One rewind of the stopped server with `pg_rewind`, including the WAL that the program and the recovery need.
final class PgRewind {
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration SOURCE_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);
    private static final String MIN_RECOVERY_TIMELINE = "Min recovery ending loc's timeline:";
    private static final Pattern COPIED = Pattern.compile("(\\d+)/(\\d+) kB");

    /// libpq's errors. The second is that of PostgreSQL 13.
    private static final Pattern CONNECTION_FAILED = Pattern.compile(
            "error: connection to server|error: could not connect to server|server closed the connection");

    private final ServerContext server;
    private final CopySource source;
    private final MoveScope scope;
    private final Sessions sessions;
    private final PostgresPrograms programs;

    /// `pg_rewind` prints its first progress line before it changes any file.
    private volatile boolean copying;

    private @Nullable WorkMeter meter;

    enum Effect {
        REWOUND,
        /// The source was unavailable. The data directory is unchanged, so the rewind can be repeated.
        POSTPONED,
        /// `pg_rewind` did not detect the divergence, and the data directory is unchanged.
        INEFFECTIVE,
        FAILED
    }

    record Result(Effect effect, String message) {}

    PgRewind(ServerContext server, CopySource source, MoveScope scope) {
        this.server = server;
        this.source = source;
        this.scope = scope;
        this.sessions = Sessions.of(server.config());
        this.programs = LocalPostgres.programs(server.config());
    }

    Result run(TimelineHistory.Divergence divergence, Timeline target) throws IOException {
        // A timeline that the source does not have diverges where it begins, at the latest.
        TimelineHistory local = server.directory().history(divergence.timeline());
        Lsn fork =
                divergence.fork().or(() -> local.beginOf(divergence.timeline())).orElse(new Lsn(0));
        try (CommonSegments common = new CommonSegments(server.directory(), divergence.timeline(), fork)) {
            common.hold();
            PostgresPrograms.Result result = runProgram();
            if (!copying && result.output().contains("could not find previous WAL record")) {
                try (Connection connection = sessions.open(source.conninfo(), READ_TIMEOUT)) {
                    common.fetch(connection);
                } catch (SQLException e) {
                    return new Result(
                            Effect.POSTPONED, "cannot copy the WAL that pg_rewind needs: " + ServerContext.oneLine(e));
                }
                common.hold();
                result = runProgram();
            }
            if (!result.succeeded()) {
                return new Result(
                        isSourceUnavailable(result) ? Effect.POSTPONED : Effect.FAILED,
                        "pg_rewind: " + result.lastLine().replaceFirst("^pg_rewind: ", ""));
            }
            // pg_rewind also succeeds when it finds nothing to do, which before PostgreSQL 16 is whenever both control
            // files show the same timeline. Only a rewind writes a backup_label.
            if (!Files.exists(server.directory().path().resolve("backup_label"))) {
                return withoutRewind(divergence, result);
            }
            if (!recoversTo(target)) {
                return new Result(Effect.FAILED, "pg_rewind did not rewind to timeline " + target);
            }
            common.restore();
            return new Result(Effect.REWOUND, result.lastLine());
        }
    }

    /// Whether recovery must reach `timeline`.
    private boolean recoversTo(Timeline timeline) {
        return programs.run(
                        List.of(
                                "pg_controldata",
                                "-D",
                                server.directory().path().toString()),
                        READ_TIMEOUT)
                .output()
                .lines()
                .filter(line -> line.startsWith(MIN_RECOVERY_TIMELINE))
                .anyMatch(line ->
                        line.substring(MIN_RECOVERY_TIMELINE.length()).strip().equals(timeline.toString()));
    }

    /// If `pg_rewind` finds the fork and requires no rewind, the later WAL has not changed any data file. It is
    /// erased, because the server would replay it before it connects to the upstream.
    private Result withoutRewind(TimelineHistory.Divergence divergence, PostgresPrograms.Result result)
            throws IOException {
        boolean foundFork = result.output()
                .lines()
                .anyMatch(line ->
                        line.contains("servers diverged at") && line.endsWith(" timeline " + divergence.timeline()));
        if (!foundFork || divergence.fork().isEmpty()) {
            return new Result(Effect.INEFFECTIVE, "pg_rewind changed nothing (" + result.lastLine() + ")");
        }
        new AbandonedWal(
                        server.directory(),
                        divergence.timeline(),
                        divergence.fork().get())
                .erase();
        return new Result(Effect.REWOUND, result.lastLine());
    }

    /// Retries for a while, because a source that is full or restarting does not justify a new base backup.
    private PostgresPrograms.Result runProgram() {
        List<String> command = List.of(
                "pg_rewind",
                "-D",
                server.directory().path().toString(),
                "--source-server",
                sessions.settings()
                        .applyTo(source.conninfo())
                        .formatForLibpq(server.directory().version().major()),
                "--progress");
        long deadline = System.nanoTime() + SOURCE_TIMEOUT.toNanos();
        while (true) {
            PostgresPrograms.Result result =
                    programs.whileActive(source::isObsolete).run(command, IDLE_TIMEOUT, this::onOutput);
            endProgress();
            if (!isSourceUnavailable(result)
                    || scope.isCancelled()
                    || source.isObsolete()
                    || System.nanoTime() >= deadline) {
                return result;
            }
            Pause.millis(500);
        }
    }

    private boolean isSourceUnavailable(PostgresPrograms.Result result) {
        return !result.succeeded()
                && !copying
                && (CONNECTION_FAILED.matcher(result.output()).find() || source.isObsolete());
    }

    /// Only the copy has a known size. The search for changed blocks and the final sync report no progress.
    private synchronized void onOutput(String line) {
        Matcher copied = COPIED.matcher(line);
        if (line.contains("need to copy")) {
            copying = true;
            meter = server.observer().progress().begin(WorkProgress.Activity.REWIND);
        } else if (meter != null && copied.find()) {
            meter.advance(Long.parseLong(copied.group(1)) * 1024, Long.parseLong(copied.group(2)) * 1024);
        } else if (line.contains("syncing target")) {
            endProgress();
        }
    }

    private synchronized void endProgress() {
        if (meter != null) {
            meter.close();
        }
    }
}
