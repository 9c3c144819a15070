package io.pgbaton.agent.pooler;

import static io.pgbaton.agent.pooler.PgBouncerConsole.commands;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.decide.PoolerChange;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.contracts.id.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Points PgBouncer to a primary, and resets the pools whose connections may be dead.
///
/// `RELOAD` closes a connection only when its query has finished, and a lost host never finishes one. `KILL` closes
/// all connections of a database, and also ends the `server_login_retry` delay after a failed connection attempt.
///
/// The state file lets the next agent process continue. Its first line is the node that PgBouncer was last routed
/// to, or empty. The other lines are the databases that a reset has disabled.
final class PgBouncerRouter {

    private static final Logger LOG = LoggerFactory.getLogger(PgBouncerRouter.class);

    /// `KILL` frees a pool that clients still refer to while they log in, and PgBouncer crashes if such a
    /// login completes. The database stays disabled for this long, so that those logins are rejected.
    private static final String AWAIT_LOGINS = "\\! sleep 0.1";

    private final AgentConfig.Pooler pooler;
    private final PgBouncerConsole console;
    private final Path stateFile;
    private final Set<String> disabled = new LinkedHashSet<>();
    private final Set<String> killed = new LinkedHashSet<>();
    private @Nullable NodeId routed;
    private @Nullable Target reloadedFor;
    private @Nullable Target applied;
    private boolean preparing;

    /// A primary and the address of its server.
    record Target(NodeId node, Conninfo address) {}

    /// The status after an attempt, and why PgBouncer does not point to the target.
    record Outcome(PgBouncerStatus status, Optional<String> problem) {}

    PgBouncerRouter(AgentConfig.Pooler pooler, PgBouncerConsole console, Path stateFile) {
        this.pooler = pooler;
        this.console = console;
        this.stateFile = stateFile;
        try {
            List<String> lines = Files.exists(stateFile) ? Files.readAllLines(stateFile) : List.of();
            lines.stream().skip(1).filter(pooler.databases()::contains).forEach(disabled::add);
            if (!lines.isEmpty() && !lines.getFirst().isEmpty()) {
                routed = new NodeId(Integer.parseInt(lines.getFirst()));
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("Ignoring {}: {}", stateFile, ServerContext.oneLine(e));
        }
    }

    @Nullable
    NodeId routed() {
        return routed;
    }

    boolean isApplied(Target target) {
        return target.equals(applied);
    }

    boolean isResetIncomplete() {
        return !killed.isEmpty() || !disabled.isEmpty();
    }

    /// Resumes the databases in `resume` and completes an interrupted reset, without changing the route.
    PgBouncerStatus resume(List<String> resume) throws IOException {
        return execute(List.of(), Map.of(), resume);
    }

    /// Points PgBouncer to a node that is not writable yet. The databases stay disabled until [#resume] or [#route].
    Outcome prepare(Target target) throws IOException {
        preparing = true;
        try {
            return route(target, PoolerChange.MOVED, List.of());
        } finally {
            preparing = false;
        }
    }

    /// Points PgBouncer to `target`. The databases in `resume` are resumed even if that fails.
    Outcome route(Target target, PoolerChange change, List<String> resume) throws IOException {
        applied = null;
        try {
            PgBouncerDatabaseFile.pointTo(pooler.databaseFile(), pooler.databases(), target.address());
        } catch (IOException e) {
            return new Outcome(resume(resume), Optional.of("cannot update " + pooler.databaseFile() + ": " + e));
        }
        PgBouncerStatus status = reload(target, change, resume);
        // RELOAD can report an error although the databases were loaded, and before version 1.25 it reports none.
        List<String> elsewhere = pooler.databases().stream()
                .filter(name -> !pointsTo(status, name, target))
                .toList();
        if (!elsewhere.isEmpty()) {
            return new Outcome(
                    status,
                    Optional.of("RELOAD did not point " + String.join(", ", elsewhere) + " to "
                            + target.address().host() + ":" + target.address().port()
                            + "; check PgBouncer's log, and that its configuration includes "
                            + pooler.databaseFile()));
        }
        if (!status.errors().isEmpty()) {
            LOG.warn("PgBouncer points to the primary, but reported: {}", String.join("; ", status.errors()));
        }
        applied = target;
        if (!target.node().equals(routed)) {
            routed = target.node();
            save();
        }
        return new Outcome(status, Optional.empty());
    }

    private PgBouncerStatus reload(Target target, PoolerChange change, List<String> resume) throws IOException {
        Map<String, PgBouncerStatus.Database> dead = deadPools(target, change);
        boolean retry = target.equals(reloadedFor) && change != PoolerChange.RESTARTED;
        reloadedFor = target;
        if (!retry) {
            return execute(List.of("RELOAD"), dead, resume);
        }
        // Do not disconnect the clients repeatedly while RELOAD has no effect.
        PgBouncerStatus status = execute(List.of("RELOAD"), Map.of(), resume);
        dead.keySet().removeIf(name -> !pointsTo(status, name, target));
        return dead.isEmpty() ? status : execute(List.of(), dead, List.of());
    }

    /// Returns the databases whose server connections may be dead.
    private Map<String, PgBouncerStatus.Database> deadPools(Target target, PoolerChange change) throws IOException {
        Map<String, PgBouncerStatus.Database> dead = new TreeMap<>();
        if (change == PoolerChange.MOVED || change == PoolerChange.RESTARTED) {
            console.status().databases().forEach((name, database) -> {
                boolean drained = database.paused() && database.connections() == 0;
                boolean current =
                        change == PoolerChange.MOVED && database.pointsTo(target.address()) && database.obsolete() == 0;
                if (pooler.databases().contains(name) && !drained && !current) {
                    dead.put(name, database);
                }
            });
        }
        return dead;
    }

    /// Runs `reload`, resets the databases in `reset` and resumes those in `resume`, all in one `psql`
    /// process. A database that an operator has disabled stays disabled.
    private PgBouncerStatus execute(
            List<String> reload, Map<String, PgBouncerStatus.Database> reset, List<String> resume) throws IOException {
        Set<String> dead = reset.keySet();
        if (!dead.isEmpty()) {
            LOG.info("Closing PgBouncer's connections to the former primary for {}", String.join(", ", dead));
            killed.addAll(dead);
            reset.forEach((name, database) -> {
                if (!database.disabled()) {
                    disabled.add(name);
                }
            });
            save();
        }
        Set<String> paused = new LinkedHashSet<>(killed);
        paused.addAll(resume);
        List<String> script = new ArrayList<>(commands("DISABLE", dead));
        script.addAll(reload);
        List<String> disconnect = new ArrayList<>(commands("KILL", dead));
        disconnect.addAll(commands("RESUME", paused));
        if (!dead.isEmpty()) {
            disconnect.add(AWAIT_LOGINS);
        }
        if (preparing) {
            // After KILL, each query would wait behind the logins of all clients.
            PgBouncerStatus reloaded = console.run(script, disconnect);
            killed.clear();
            return reloaded;
        }
        script.addAll(disconnect);
        script.addAll(commands("ENABLE", disabled));
        PgBouncerStatus status = console.run(script);
        killed.removeIf(name ->
                status.database(name).filter(PgBouncerStatus.Database::paused).isEmpty());
        if (disabled.removeIf(name ->
                status.database(name).filter(PgBouncerStatus.Database::disabled).isEmpty())) {
            save();
        }
        // A pause aborts connection attempts, which PgBouncer treats as failures and does not repeat for 15 s.
        if (resume.stream()
                .flatMap(name -> status.database(name).stream())
                .anyMatch(PgBouncerStatus.Database::hasWaitingClients)) {
            console.skipLoginDelay();
        }
        return status;
    }

    private static boolean pointsTo(PgBouncerStatus status, String name, Target target) {
        return status.database(name)
                .filter(database -> database.pointsTo(target.address()))
                .isPresent();
    }

    private void save() {
        List<String> lines = new ArrayList<>(List.of(routed == null ? "" : Integer.toString(routed.value())));
        lines.addAll(disabled);
        try {
            DurableFiles.replace(stateFile, String.join("\n", lines) + "\n");
        } catch (IOException e) {
            // Clients must reach the primary even if the disk is full.
            LOG.warn("Failed to write {}: {}", stateFile, ServerContext.oneLine(e));
        }
    }
}
