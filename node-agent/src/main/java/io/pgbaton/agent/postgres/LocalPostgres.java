package io.pgbaton.agent.postgres;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.postgres.files.AutoConf;
import io.pgbaton.agent.postgres.files.DataDirectory;
import io.pgbaton.agent.postgres.process.PostgresPrograms;
import io.pgbaton.agent.postgres.process.ServerProcesses;
import io.pgbaton.agent.postgres.process.ServerStarter;
import io.pgbaton.agent.postgres.process.ShellWords;
import io.pgbaton.agent.postgres.session.LocalSessions;
import io.pgbaton.agent.postgres.session.Ping;
import io.pgbaton.agent.postgres.session.Sessions;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Controls the local server through `pg_ctl`, SQL and `pg_rewind`.
public final class LocalPostgres implements Postgres {

    private static final Logger LOG = LoggerFactory.getLogger(LocalPostgres.class);
    private static final Duration REAP_PATIENCE = Duration.ofSeconds(15);
    private static final Duration KILL_PATIENCE = Duration.ofSeconds(10);
    private static final Duration SOURCE_RETURNS = Duration.ofSeconds(60);

    private final AgentConfig config;
    private final DataDirectory directory;
    private final ServerProcesses processes;
    private final PostgresPrograms programs;
    private final ServerStarter starter;
    private final Sessions sessions;
    private final LocalSessions own;
    private String raised = "";

    public LocalPostgres(
            AgentConfig config,
            DataDirectory directory,
            ServerProcesses processes,
            PostgresPrograms programs,
            ServerStarter starter) {
        this.config = config;
        this.directory = directory;
        this.processes = processes;
        this.programs = programs;
        this.starter = starter;
        this.sessions = Sessions.of(config);
        this.own = new LocalSessions(config.node().conninfo(), processes, sessions);
    }

    /// Returns the PostgreSQL programs as configured in `config`.
    public static PostgresPrograms programs(AgentConfig config) {
        Map<String, String> environment = config.server()
                .replication()
                .passfile()
                .map(file -> Map.of("PGPASSFILE", file.toString()))
                .orElse(Map.of());
        return PostgresPrograms.of(
                config.server().binaries(), new DataDirectory(config.server().dataDirectory()), environment);
    }

    @Override
    public Outcome start(Duration patience) {
        if (processes.postmaster().isPresent()) {
            return Outcome.done("already running");
        }
        // Orphans of a killed postmaster hold its shared memory, which prevents a start.
        if (!processes.kill(KILL_PATIENCE)) {
            return Outcome.failed("failed to kill the processes of the previous server");
        }
        if (!processes.awaitReaped(REAP_PATIENCE)) {
            return Outcome.failed("the killed postmaster is a zombie: its parent process does not reap it");
        }
        try {
            directory.keepStandbySignal();
        } catch (IOException e) {
            return Outcome.failed("cannot write to the data directory: " + e.getMessage());
        }
        Outcome first = startWith(raised, patience);
        if (first.done()) {
            return first;
        }
        raised = minimums().options();
        if (raised.isEmpty()) {
            return first;
        }
        LOG.warn("Starting PostgreSQL with {}, because these settings must be at least as high as on the primary", raised);
        return startWith(raised, patience);
    }

    private StandbyMinimums minimums() {
        return new StandbyMinimums(
                programs,
                directory.path(),
                ShellWords.serverOptions(config.server().ctlOptions()));
    }

    @Override
    public Optional<String> tooLow(Map<String, Integer> running) {
        return minimums().above(running);
    }

    @Override
    public void raiseSettings() {
        raised = minimums().options();
    }

    private Outcome startWith(String options, Duration patience) {
        ServerLog log = new ServerLog(
                config.local().stateDirectory().resolve("postgresql.log"),
                ShellWords.split(config.server().ctlOptions()));
        String seconds = Long.toString(Math.max(1, patience.toSeconds()));
        List<String> command = new ArrayList<>(List.of("pg_ctl", "start", "-w", "-t", seconds));
        command.addAll(
                List.of("-D", directory.path().toString(), "-l", log.given().toString()));
        command.addAll(ShellWords.split(config.server().ctlOptions()));
        if (!options.isEmpty()) {
            command.addAll(List.of("-o", options));
        }
        PostgresPrograms.Ended ended = starter.run(command, patience.plusSeconds(2));
        // A long recovery makes pg_ctl time out although the server is starting.
        return processes.postmaster().isPresent()
                ? Outcome.done("started")
                : Outcome.failed("pg_ctl start: "
                        + log.lastWords(directory.path()).orElseGet(ended::lastLine)
                        + " (see " + log.place(directory.path()) + ")");
    }

    /// Avoids `pg_ctl stop -w`, which polls only ten times per second while clients wait.
    @Override
    public Outcome stopCleanly(Duration patience) {
        boolean stopped = endsItself(patience);
        Outcome gone = kill(KILL_PATIENCE);
        return stopped || !gone.done()
                ? gone
                : Outcome.failed("PostgreSQL did not stop within " + patience.toSeconds() + " s and was killed");
    }

    @Override
    public void stopFast(Duration patience) {
        boolean _ = endsItself(patience);
    }

    /// Requests a fast shutdown, which terminates sessions and sends all committed WAL to the standbys. Returns
    /// whether the server stopped in time.
    private boolean endsItself(Duration patience) {
        long started = System.nanoTime();
        Optional<DataDirectory.Postmaster> running = processes.postmaster();
        running.ifPresent(
                found -> programs.run(List.of("pg_ctl", "kill", "INT", Long.toString(found.pid())), patience));
        return Pause.until(() -> processes.postmaster().isEmpty(), patience.minusNanos(System.nanoTime() - started), 5);
    }

    @Override
    public Outcome kill(Duration patience) {
        return processes.kill(patience)
                ? Outcome.done("all PostgreSQL processes have exited")
                : Outcome.failed("some PostgreSQL processes are still running after SIGKILL");
    }

    @Override
    public Connection connect(Duration deadline) throws SQLException {
        return own.connect(deadline);
    }

    @Override
    public Connection connectAsOthers(Duration deadline) throws SQLException {
        return own.connectAsOthers(deadline);
    }

    @Override
    public Ping.Answer ping(Duration patience) {
        return own.ping(patience);
    }

    @Override
    public void promote(Connection open) throws SQLException {
        try (Statement statement = open.createStatement()) {
            statement.execute("SELECT pg_catalog.pg_promote(wait => false)");
        }
    }

    @Override
    public Outcome reload() {
        PostgresPrograms.Ended ended = programs.run(
                List.of("pg_ctl", "reload", "-D", directory.path().toString()),
                config.timing().hang().plusSeconds(2));
        return ended.well() ? Outcome.done("reloaded") : Outcome.failed("pg_ctl reload: " + ended.lastLine());
    }

    @Override
    public void checkpoint(Duration deadline) throws SQLException {
        try (Connection connection = connect(deadline.plusSeconds(2));
                Statement statement = connection.createStatement()) {
            // Let the server cancel the statement. An abandoned session would wait for the checkpoint
            // indefinitely.
            statement.execute("SET statement_timeout = " + deadline.toMillis());
            statement.execute("CHECKPOINT");
        }
    }

    @Override
    public void configure(Map<String, String> settings) throws SQLException, IOException {
        if (processes.postmaster().isEmpty()) {
            directory.autoConf().set(settings);
            return;
        }
        try (Connection connection = connect(config.timing().hang());
                Statement statement = connection.createStatement()) {
            for (Map.Entry<String, String> setting : settings.entrySet()) {
                statement.execute(
                        "ALTER SYSTEM SET " + setting.getKey() + " = '" + AutoConf.escaped(setting.getValue()) + "'");
            }
            statement.execute("SELECT pg_catalog.pg_reload_conf()");
        }
    }

    @Override
    public void forget(String setting) throws SQLException, IOException {
        if (processes.postmaster().isEmpty()) {
            directory.autoConf().forget(setting);
            return;
        }
        try (Connection connection = connect(config.timing().hang());
                Statement statement = connection.createStatement()) {
            statement.execute("ALTER SYSTEM RESET " + setting);
            statement.execute("SELECT pg_catalog.pg_reload_conf()");
        }
    }

    @Override
    public Outcome rewind(Conninfo source, Duration patience) {
        List<String> command = List.of(
                "pg_rewind",
                "-D",
                directory.path().toString(),
                "--source-server",
                sessions.settings()
                        .in(source)
                        .writtenForLibpq(directory.majorVersion().orElse(0)));
        PostgresPrograms.Ended ended = programs.run(command, patience);
        long deadline = System.nanoTime() + SOURCE_RETURNS.toNanos();
        while (isSourceAway(ended) && System.nanoTime() < deadline) {
            Pause.millis(500);
            ended = programs.run(command, patience);
        }
        return ended.well() ? Outcome.done(ended.lastLine()) : Outcome.failed("pg_rewind: " + ended.lastLine());
    }

    /// Whether pg_rewind failed to connect and so changed nothing. A source that is full or restarting does not
    /// justify a new base backup. The two messages are those of PostgreSQL 14 and later, and of older versions.
    private static boolean isSourceAway(PostgresPrograms.Ended rewind) {
        return !rewind.well()
                && (rewind.output().contains("error: connection to server")
                        || rewind.output().contains("error: could not connect to server"));
    }
}
