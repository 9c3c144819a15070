package io.pgbaton.agent.postgres;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.state.FileErrors;
import io.pgbaton.sql.Sql;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Controls the local server through `pg_ctl`, SQL and `pg_rewind`.
public final class LocalPostgres implements Postgres {

    private static final Logger LOG = LoggerFactory.getLogger(LocalPostgres.class);
    private static final Duration REAP_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

    private final AgentConfig config;
    private final DataDirectory directory;
    private final ServerProcesses processes;
    private final PostgresPrograms programs;
    private final ServerStarter starter;
    private final LocalSessions localSessions;
    private String raisedOptions = "";
    /// The log of the last start.
    private ServerLog log;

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
        this.log = new ServerLog(
                config.local().stateDirectory().resolve("postgresql.log"),
                ShellWords.split(config.server().ctlOptions()));
        this.localSessions = new LocalSessions(config.node().conninfo(), processes, Sessions.of(config));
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
    public Outcome start(Duration timeout) {
        try {
            directory.ensureStandbySignal();
        } catch (IOException e) {
            return Outcome.failed("cannot write to the data directory: " + FileErrors.describe(e));
        }
        return startAsConfigured(timeout);
    }

    @Override
    public Outcome startAsConfigured(Duration timeout) {
        if (processes.postmaster().isPresent()) {
            return Outcome.done("already running");
        }
        // Orphans of a killed postmaster hold its shared memory, which prevents a start.
        if (!processes.kill(KILL_TIMEOUT)) {
            return Outcome.failed("failed to kill the processes of the previous server");
        }
        if (!processes.awaitReaped(REAP_TIMEOUT)) {
            return Outcome.failed("the killed postmaster is a zombie: its parent process does not reap it");
        }
        try {
            new TimelinePlaceholders(directory).removeUnused();
            StaleLockFiles locks = new StaleLockFiles(directory);
            locks.repair();
            Outcome outcome = startWithMinimums(timeout);
            while (!outcome.done() && locks.repairNamedIn(outcome.message())) {
                outcome = startWithMinimums(timeout);
            }
            return outcome;
        } catch (IOException e) {
            return Outcome.failed("cannot write to the data directory: " + FileErrors.describe(e));
        }
    }

    private Outcome startWithMinimums(Duration timeout) {
        // The primary may have lowered its settings since the last start.
        raisedOptions = raisedOptions.isEmpty() ? "" : minimums().options();
        Outcome first = startWith(raisedOptions, timeout);
        if (first.done()) {
            return first;
        }
        raisedOptions = minimums().options();
        if (raisedOptions.isEmpty()) {
            return first;
        }
        LOG.warn(
                "Starting PostgreSQL with {}, because these settings must be at least as high as on the primary",
                raisedOptions);
        return startWith(raisedOptions, timeout);
    }

    private StandbyMinimums minimums() {
        return new StandbyMinimums(
                programs,
                directory.path(),
                ShellWords.serverOptions(config.server().ctlOptions()));
    }

    @Override
    public Optional<String> settingsBelowPrimary(Map<String, Integer> running) {
        return minimums().describeTooLow(running);
    }

    @Override
    public void raiseSettings() {
        raisedOptions = minimums().options();
    }

    private Outcome startWith(String options, Duration timeout) {
        log = log.fromNow(directory.path());
        String seconds = Long.toString(Math.max(1, timeout.toSeconds()));
        List<String> command = new ArrayList<>(List.of("pg_ctl", "start", "-w", "-t", seconds));
        command.addAll(List.of(
                "-D", directory.path().toString(), "-l", log.defaultFile().toString()));
        command.addAll(ShellWords.split(config.server().ctlOptions()));
        if (!options.isEmpty()) {
            command.addAll(List.of("-o", options));
        }
        PostgresPrograms.Result result = starter.run(command, timeout.plusSeconds(2));
        // A long recovery makes pg_ctl time out although the server is starting.
        return processes.postmaster().isPresent()
                ? Outcome.done("started")
                : Outcome.failed("pg_ctl start: "
                        + log.startupError(directory.path()).orElseGet(result::lastLine)
                        + " (see " + log.location(directory.path()) + ")");
    }

    /// Avoids `pg_ctl stop -w`, which polls only ten times per second while clients wait.
    @Override
    public Outcome stopCleanly(Duration timeout) {
        IdleTimer checkpointer = IdleTimer.ofCheckpointer(directory);
        boolean stopped = fastShutdown(timeout, () -> checkpointer.isIdleFor(timeout))
                && processes.postmaster().isEmpty();
        while (!stopped
                && !checkpointer.isIdleFor(timeout)
                && !Thread.currentThread().isInterrupted()) {
            Pause.millis(20);
            stopped = processes.postmaster().isEmpty();
        }
        Outcome killed = kill(KILL_TIMEOUT);
        return stopped || !killed.done()
                ? killed
                : Outcome.failed("PostgreSQL did not stop within " + timeout.toSeconds() + " s and was killed");
    }

    @Override
    public void handOver(Set<String> standbys, Duration timeout) {
        HandoverShutdown shutdown = HandoverShutdown.prepare(this, directory, standbys);
        boolean _ = fastShutdown(timeout, shutdown::isFarEnough);
    }

    @Override
    public void recordLoweredSettings(Duration timeout) {
        boolean _ = processes.awaitReaped(timeout);
        minimums().recordLowered(directory, config.node().conninfo().database(), timeout);
    }

    @Override
    public void stopFast(Duration timeout) {
        boolean _ = fastShutdown(timeout);
    }

    /// Requests a fast shutdown, which terminates sessions and sends all committed WAL to the standbys. Returns
    /// whether the server stopped in time.
    private boolean fastShutdown(Duration timeout) {
        return fastShutdown(timeout, () -> false);
    }

    private boolean fastShutdown(Duration timeout, BooleanSupplier farEnough) {
        long started = System.nanoTime();
        Optional<DataDirectory.Postmaster> running = processes.postmaster();
        running.ifPresent(found -> programs.run(List.of("pg_ctl", "kill", "INT", Long.toString(found.pid())), timeout));
        return Pause.until(
                () -> processes.postmaster().isEmpty() || farEnough.getAsBoolean(),
                timeout.minusNanos(System.nanoTime() - started),
                5);
    }

    @Override
    public Outcome kill(Duration timeout) {
        return processes.kill(timeout)
                ? Outcome.done("all PostgreSQL processes have exited")
                : Outcome.failed("some PostgreSQL processes are still running after SIGKILL");
    }

    @Override
    public Connection connect(Duration deadline) throws SQLException {
        return localSessions.connect(deadline);
    }

    @Override
    public Connection connectAsClient(Duration deadline) throws SQLException {
        return localSessions.connectAsClient(deadline);
    }

    @Override
    public Ping.Result ping(Duration timeout) {
        return localSessions.ping(timeout);
    }

    @Override
    public void promote(Connection open) throws SQLException {
        Sql.execute(open, "SELECT pg_catalog.pg_promote(wait => false)");
    }

    @Override
    public Outcome reload() {
        PostgresPrograms.Result result = programs.run(
                List.of("pg_ctl", "reload", "-D", directory.path().toString()),
                config.timing().hang().plusSeconds(2));
        return result.succeeded() ? Outcome.done("reloaded") : Outcome.failed("pg_ctl reload: " + result.lastLine());
    }

    @Override
    public void checkpoint(Duration deadline) throws SQLException {
        try (Connection connection = connect(deadline.plusSeconds(2))) {
            Jdbc.checkpoint(connection, deadline);
        }
    }

    @Override
    public void configure(Map<String, String> settings) throws SQLException, IOException {
        if (processes.postmaster().isEmpty()) {
            directory.autoConf().set(settings);
            return;
        }
        try (Connection connection = connect(config.timing().hang())) {
            configure(connection, settings);
        } catch (SQLException e) {
            // A standby receives the repair of the agent's role only after it has been pointed at the new primary.
            if (!SessionFailure.isLockedOut(e)) {
                throw e;
            }
            directory.autoConf().set(settings);
            if (!reload().done()) {
                throw e;
            }
        }
    }

    @Override
    public void configure(Connection open, Map<String, String> settings) throws SQLException, IOException {
        AlterSystem system = new AlterSystem(open, directory.autoConf());
        system.set(settings);
        reload(system);
    }

    private void reload(AlterSystem system) throws SQLException, IOException {
        if (!system.reload() && reload() instanceof Outcome(boolean done, String message) && !done) {
            throw new IOException(message);
        }
    }

    @Override
    public void reset(String setting) throws SQLException, IOException {
        if (processes.postmaster().isEmpty()) {
            directory.autoConf().remove(setting);
            return;
        }
        try (Connection connection = connect(config.timing().hang())) {
            AlterSystem system = new AlterSystem(connection, directory.autoConf());
            system.reset(setting);
            reload(system);
        }
    }

    @Override
    public Optional<String> recoveryError() {
        return log.recoveryError(directory.path());
    }
}
