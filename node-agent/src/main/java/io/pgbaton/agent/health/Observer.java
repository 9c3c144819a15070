package io.pgbaton.agent.health;

import io.pgbaton.agent.postgres.ControlFile;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.postgres.ServerProcesses;
import io.pgbaton.agent.postgres.TargetedRecovery;
import io.pgbaton.agent.postgres.wal.ArchiveQueue;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.report.ArchiveBacklog;
import io.pgbaton.contracts.report.Copying;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Observes the server, first through its files and processes and then over SQL, and caches the last observation.
public final class Observer {

    private static final Logger LOG = LoggerFactory.getLogger(Observer.class);

    private final DataDirectory directory;
    private final ServerProcesses processes;
    private final StatusProbe probe;
    private final Supplier<Duration> hangTimeout;
    private final ProgressTracker progress;
    private final Object archiveLock = new Object();
    private volatile Observation last = Observation.NOTHING;
    private volatile boolean rebuilding;
    private volatile @Nullable Copying copying;
    private @Nullable Long unresponsiveSince;
    /// The start time of the oldest probe that has not received a response.
    private volatile @Nullable Long pendingSince;
    private volatile @Nullable WriteProbe writes;
    private volatile StatusProbe.@Nullable Rejected refusal;
    private volatile @Nullable ArchiveBacklog archiveBacklog;
    private volatile @Nullable String promotionBlocker;

    public Observer(
            DataDirectory directory, ServerProcesses processes, Postgres postgres, Supplier<Duration> hangTimeout) {
        this.directory = directory;
        this.processes = processes;
        this.probe = new StatusProbe(postgres, hangTimeout);
        this.hangTimeout = hangTimeout;
        this.progress = new ProgressTracker(directory);
    }

    public ProgressTracker progress() {
        return progress;
    }

    public Observation last() {
        return last;
    }

    /// Whether the data directory is set up for a point-in-time recovery.
    public boolean isRestoring() {
        Observation seen = last;
        return new TargetedRecovery(directory).isRequested(seen.state(), seen.role());
    }

    /// Sets the probe that reports whether a primary can commit.
    public void watch(WriteProbe writes) {
        this.writes = writes;
    }

    /// Returns why the server rejected the agent's last connection attempt, if it did.
    public Optional<StatusProbe.Rejected> refusal() {
        return Optional.ofNullable(refusal);
    }

    /// Returns the WAL that was waiting to be archived at the last observation, or null if there was none.
    public @Nullable ArchiveBacklog archiveBacklog() {
        return archiveBacklog;
    }

    /// Returns why the agent would be unable to promote the server, according to the last readiness check.
    public Optional<String> promotionBlocker() {
        return Optional.ofNullable(promotionBlocker);
    }

    public void promotionBlocker(@Nullable String reason) {
        promotionBlocker = reason;
    }

    /// Returns the progress of a running clone, or null if it is unknown.
    public @Nullable Copying copying() {
        return copying;
    }

    public void copying(Copying current) {
        copying = current;
    }

    /// Suspends or resumes inspection of the data directory while it is being replaced.
    public void rebuilding(boolean current) {
        rebuilding = current;
        copying = null;
        observe();
    }

    /// Takes a full observation. Blocks for at most the hang timeout.
    public synchronized Observation observe() {
        if (pendingSince == null) {
            pendingSince = System.nanoTime();
        }
        Observation observed = inspect();
        checkArchive();
        progress.observe(observed);
        last = observed;
        // A rejection or a successful commit also counts as a response.
        if (unresponsiveSince == null || refusal != null) {
            pendingSince = null;
        }
        return observed;
    }

    /// Returns how long the server has not responded. Until it is considered hung, [#last] reports its
    /// previous state.
    public Duration unresponsive() {
        Long since = pendingSince;
        return since == null ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - since);
    }

    /// Takes a first observation from files and processes alone, when the lease leaves no time for SQL (rule
    /// V2). Returns false if the server is not ready, in which case a full observation is needed.
    public synchronized boolean observeWithoutSql() {
        boolean ready = processes
                .postmaster()
                .filter(found -> found.status().equals("ready") && !processes.isSuspended(found.pid()))
                .isPresent();
        if (ready) {
            last = new Observation(ServerState.RUNNING, roleOnDisk(), systemId(), null, null);
        }
        return ready;
    }

    /// Checks, without SQL, whether the postmaster has exited. Called after a connection breaks.
    public void checkPostmaster() {
        checkArchive();
        Observation before = last;
        if (before.state() == ServerState.RUNNING || before.state() == ServerState.HUNG) {
            if (processes.postmaster().isEmpty() && !rebuilding) {
                last = down();
            }
        }
    }

    /// Called after the WAL position is read, so that all WAL before both is known to be archived. The lock
    /// keeps an older result from replacing the final one of a stopped primary.
    private void checkArchive() {
        synchronized (archiveLock) {
            try {
                archiveBacklog = new ArchiveQueue(directory).backlog().orElse(null);
            } catch (IOException e) {
                LOG.debug("Failed to read the archiver's queue; keeping the last result: {}", e.toString());
            }
        }
    }

    private Observation inspect() {
        if (rebuilding) {
            return new Observation(ServerState.REBUILDING, null, last.systemId(), null, null);
        }
        Optional<DataDirectory.Postmaster> postmaster = processes.postmaster();
        if (postmaster.isEmpty()) {
            return directory.hasServer() ? down() : withoutData();
        }
        if (processes.isSuspended(postmaster.get().pid())) {
            return unresponsive("the postmaster is suspended by a signal");
        }
        Observation observed = query(postmaster.get());
        // The postmaster may have exited during the query.
        return processes.postmaster().isEmpty() ? down() : observed;
    }

    /// Keeps the primary role when the data directory disappears, so that the term is still released (rule
    /// L4).
    private Observation withoutData() {
        unresponsiveSince = null;
        refusal = null;
        return last.role() == Role.PRIMARY
                ? new Observation(ServerState.NO_DATA, Role.PRIMARY, null, null, null)
                : Observation.NOTHING;
    }

    private Observation query(DataDirectory.Postmaster postmaster) {
        return switch (probe.probe()) {
            case StatusProbe.Success(ServerStatus status) -> running(status);
            case StatusProbe.Rejected rejection
            when rejection.notReady() || justStartedListening(postmaster, rejection) -> {
                unresponsiveSince = null;
                refusal = null;
                ServerState state =
                        postmaster.status().equals("stopping") ? ServerState.STOPPING : ServerState.STARTING;
                yield new Observation(state, roleOnDisk(), systemId(), null, null);
            }
            case StatusProbe.Rejected rejection
            when !rejection.fromServer() && unresponsiveSince != null -> noResponse(rejection.reason());
            case StatusProbe.Rejected rejection -> rejected(rejection);
            case StatusProbe.NoResponse(String reason) -> noResponse(reason);
        };
    }

    /// Whether the server began listening between the failed connection and the ping, which is not a
    /// rejection. A server that was already running may only have lost the status line of its pid file.
    private boolean justStartedListening(DataDirectory.Postmaster before, StatusProbe.Rejected rejection) {
        return !rejection.fromServer() && before.status().equals("starting") && last.state() != ServerState.RUNNING;
    }

    /// Handles a server that does not respond to new connections. Existing sessions may still work, so a
    /// primary that commits is not treated as hung.
    private Observation noResponse(String reason) {
        WriteProbe writeProbe = writes;
        Long since = unresponsiveSince;
        boolean timedOut =
                since != null && System.nanoTime() - since >= hangTimeout.get().toNanos();
        return timedOut
                        && last.role() == Role.PRIMARY
                        && writeProbe != null
                        && writeProbe.hasWrittenWithin(hangTimeout.get())
                ? aliveButRejecting(new StatusProbe.Rejected(
                        "", "commits succeed, but new connections get no response: " + reason, false))
                : unresponsive(reason);
    }

    private Observation running(ServerStatus status) {
        unresponsiveSince = null;
        refusal = null;
        Long before = last.detachedSince();
        Long detached = status.receiver().streams() ? null : before == null ? Long.valueOf(System.nanoTime()) : before;
        SystemId known = last.state() == ServerState.RUNNING ? last.systemId() : null;
        SystemId systemId = known == null ? systemId() : known;
        // A server with stalled storage is treated like one that does not respond.
        return isStalled(status.role())
                ? new Observation(ServerState.HUNG, status.role(), systemId, null, null)
                : new Observation(ServerState.RUNNING, status.role(), systemId, status, detached);
    }

    private boolean isStalled(@Nullable Role role) {
        WriteProbe writeProbe = writes;
        return role == Role.PRIMARY && writeProbe != null && writeProbe.isStalled();
    }

    private Observation rejected(StatusProbe.Rejected rejection) {
        unresponsiveSince = null;
        return aliveButRejecting(rejection);
    }

    /// The server is alive, so there is no reason to fail over. Its role comes from the control file or, if
    /// that is unreadable, from the last observation.
    private Observation aliveButRejecting(StatusProbe.Rejected rejection) {
        refusal = rejection;
        Role onDisk = roleOnDisk();
        Role role = onDisk == null ? last.role() : onDisk;
        ServerState state = isStalled(role) ? ServerState.HUNG : ServerState.RUNNING;
        return new Observation(state, role, systemId(), null, last.detachedSince());
    }

    private Observation unresponsive(String reason) {
        refusal = null;
        long now = System.nanoTime();
        Long since = unresponsiveSince == null ? Long.valueOf(now) : unresponsiveSince;
        unresponsiveSince = since;
        boolean hung = now - since >= hangTimeout.get().toNanos() || last.state() == ServerState.HUNG;
        if (hung && last.state() != ServerState.HUNG) {
            LOG.error(
                    "PostgreSQL is hung: the postmaster is running but did not respond within the hang timeout: {}",
                    reason);
        }
        ServerState state = hung ? ServerState.HUNG : last.state();
        boolean fresh = state == ServerState.NO_DATA || state == ServerState.STOPPED || state == ServerState.CRASHED;
        Role role = last.role() == null || fresh ? roleOnDisk() : last.role();
        return new Observation(
                fresh ? ServerState.STARTING : state,
                role,
                systemId(),
                hung ? null : last.status(),
                last.detachedSince());
    }

    private Observation down() {
        unresponsiveSince = null;
        refusal = null;
        Optional<ControlFile> control = directory.control();
        boolean clean = control.map(file -> file.state().cleanlyShutDown()).orElse(false) && !processes.anyAlive();
        Role role = control.map(file -> file.state().role()).orElse(last.role());
        return new Observation(clean ? ServerState.STOPPED : ServerState.CRASHED, role, systemId(), null, null);
    }

    private @Nullable Role roleOnDisk() {
        return directory.control().map(file -> file.state().role()).orElse(null);
    }

    private @Nullable SystemId systemId() {
        return directory.control().map(ControlFile::systemId).orElse(null);
    }
}
