package io.pgbaton.agent.health;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Determines the cause of an unhealthy observation from what is known on this host.
public final class ServerProblemDetector {

    private static final long STORAGE_INTERVAL_MILLIS = 10_000;
    static final long DETACHED_MILLIS = 10_000;
    static final long STARTING_MILLIS = 10_000;
    static final long CANCELLED_MILLIS = 10_000;

    /// Does not suggest `superuser_reserved_connections`, which leaves fewer connections for the agent's role
    /// unless it is a superuser. The server's version may be unknown while the agent cannot connect.
    private static final String NO_FREE_CONNECTION =
            "Check which clients hold the connections, or raise max_connections."
                    + " On PostgreSQL 16 and later, set reserved_connections and grant pg_use_reserved_connections to the"
                    + " agent's role.";

    private final Sources sources;
    private final BooleanSupplier restoring;
    private Optional<ServerProblem> storageProblem = Optional.empty();
    private long storageCheckedAt = Long.MIN_VALUE;
    private ReplicationStall stall = ReplicationStall.NONE;
    private long startingSince = -1;
    private long cancelledSince = -1;
    private long replayHeldAt = Long.MIN_VALUE;
    private @Nullable Lsn lastReplayed;

    /// The sources of causes.
    ///
    /// @param refusal why the agent's connection was rejected
    /// @param conninfoRejection why connections through `conninfo` fail
    /// @param readOnly whether transactions are read-only by default
    /// @param stalled whether the last test write timed out
    /// @param refused the error of the last test write
    /// @param unconfirmed the missing synchronous standbys
    /// @param storage a file system problem
    /// @param state why the state directory is not writable
    public record Sources(
            Supplier<Optional<StatusProbe.Rejected>> refusal,
            Supplier<Optional<StatusProbe.Rejected>> conninfoRejection,
            BooleanSupplier readOnly,
            BooleanSupplier stalled,
            Supplier<Optional<WriteProbe.Refused>> refused,
            Supplier<Optional<Readiness.Unconfirmed>> unconfirmed,
            Supplier<Optional<ServerProblem>> storage,
            LongFunction<Optional<String>> state) {}

    /// `restoring` is whether the server is in a deliberate point-in-time recovery.
    public ServerProblemDetector(Sources sources, BooleanSupplier restoring) {
        this.sources = sources;
        this.restoring = restoring;
    }

    public static ServerProblemDetector of(
            Observer observer,
            ConninfoProbe conninfoProbe,
            WriteProbe writes,
            StorageCheck storage,
            StateDirectoryCheck state,
            BooleanSupplier restoring) {
        return new ServerProblemDetector(
                new Sources(
                        observer::refusal,
                        conninfoProbe::rejection,
                        conninfoProbe::isReadOnly,
                        writes::isStalled,
                        writes::refused,
                        writes::unconfirmed,
                        storage::check,
                        state::check),
                restoring);
    }

    /// Returns the most important current problem, if any. `nowMillis` is monotonic.
    public Optional<ServerProblem> detect(Observation observation, long nowMillis) {
        stall = stall.update(observation, nowMillis);
        Lsn replayed =
                observation.status() == null ? null : observation.status().wal().replayed();
        boolean advanced = lastReplayed != null && replayed != null && replayed.compareTo(lastReplayed) > 0;
        lastReplayed = replayed;
        // The WAL receiver starts only after the local WAL has been replayed.
        replayHeldAt = advanced || isReplayHeld(observation) ? nowMillis : replayHeldAt;
        startingSince =
                observation.state() != ServerState.STARTING ? -1 : startingSince < 0 ? nowMillis : startingSince;
        return switch (observation.state()) {
            case NO_DATA, STOPPING, REBUILDING -> Optional.empty();
            case STOPPED -> storage(false, nowMillis);
            case CRASHED ->
                storage(true, nowMillis).or(() -> problem(Reason.SERVER_CRASHED, "The postmaster is not running."));
            case HUNG -> Optional.of(hung(nowMillis));
            case STARTING -> starting(nowMillis);
            case RUNNING -> restoring.getAsBoolean() ? restore(observation) : running(observation, nowMillis);
        };
    }

    /// PostgreSQL starts no WAL receiver while replay is delayed, paused or blocked, so such a standby cannot
    /// stream after a restart or a failover.
    private static boolean isReplayHeld(Observation observation) {
        ServerStatus status = observation.status();
        return observation.isDelayed() || (status != null && status.receiver().replayBlockedBy() != null);
    }

    private static Optional<ServerProblem> restore(Observation observation) {
        ServerStatus status = observation.status();
        if (status != null && status.receiver().settingsTooLow()) {
            return problem(
                    Reason.RESTORE_IN_PROGRESS,
                    "Point-in-time recovery has stopped before its target: "
                            + status.receiver().replayBlockedBy()
                            + ". Restart the agent, which starts PostgreSQL with the higher value.");
        }
        return status != null && status.receiver().isPaused()
                ? problem(
                        Reason.RESTORE_COMPLETE,
                        "Point-in-time recovery is paused at its target, "
                                + status.wal().replayed()
                                + ". Check the data, then run `pgbaton primary register --force` to make this node the primary.")
                : problem(
                        Reason.RESTORE_IN_PROGRESS,
                        "Point-in-time recovery has not reached its target yet. See the server log for its progress, and for errors of restore_command.");
    }

    private ServerProblem hung(long nowMillis) {
        return storage(true, nowMillis)
                .orElseGet(() -> sources.stalled().getAsBoolean()
                        ? new ServerProblem(
                                Reason.STORAGE_STALLED,
                                "The server responds to queries, but a commit did not reach the disk within write_timeout.")
                        : new ServerProblem(Reason.SERVER_HUNG, "The postmaster is running but does not respond."));
    }

    private Optional<ServerProblem> starting(long nowMillis) {
        long lasted = startingSince < 0 ? 0 : nowMillis - startingSince;
        return lasted < STARTING_MILLIS
                ? Optional.empty()
                : problem(
                        Reason.IN_CRASH_RECOVERY,
                        "PostgreSQL has been starting or recovering for more than " + STARTING_MILLIS / 1000
                                + " s. See the server log for its progress.");
    }

    private Optional<ServerProblem> running(Observation observation, long nowMillis) {
        return refusal(nowMillis)
                .map(ServerProblemDetector::refusal)
                .or(() -> storage(sources.refused().get().isPresent(), nowMillis))
                .or(() -> sources.refused().get().map(error -> new ServerProblem(Reason.WRITE_REFUSED, error.reason())))
                .or(() -> sources.state()
                        .apply(nowMillis)
                        .map(message -> new ServerProblem(Reason.STATE_NOT_WRITABLE, message)))
                .or(() -> sources.unconfirmed().get().map(ServerProblemDetector::unconfirmed))
                .or(() -> sources.conninfoRejection().get().map(ServerProblemDetector::conninfoRejection))
                .or(() -> readOnly(observation))
                .or(() -> standbyProblem(observation, nowMillis));
    }

    /// Reports canceled queries only if they persist, because a busy server cancels one occasionally.
    private Optional<StatusProbe.Rejected> refusal(long nowMillis) {
        Optional<StatusProbe.Rejected> refusal = sources.refusal().get();
        boolean cancelled = refusal.filter(rejection -> rejection.sqlState().equals("57014"))
                .isPresent();
        cancelledSince = !cancelled ? -1 : cancelledSince < 0 ? nowMillis : cancelledSince;
        return refusal.filter(_ -> !cancelled || nowMillis - cancelledSince >= CANCELLED_MILLIS);
    }

    private static ServerProblem refusal(StatusProbe.Rejected rejection) {
        boolean full = rejection.sqlState().startsWith("53");
        return full
                ? new ServerProblem(
                        Reason.TOO_MANY_CONNECTIONS,
                        "PostgreSQL is running but has no free connection for the agent (" + rejection.reason() + "). "
                                + NO_FREE_CONNECTION)
                : new ServerProblem(
                        Reason.AGENT_TURNED_AWAY,
                        "PostgreSQL is running but rejects the agent's connections (" + rejection.reason()
                                + "). To fix this, " + accessAdvice(rejection.sqlState(), rejection.reason()));
    }

    private static ServerProblem conninfoRejection(StatusProbe.Rejected rejection) {
        return new ServerProblem(
                Reason.AGENT_TURNED_AWAY,
                "PostgreSQL accepts the agent's connections at the address in postmaster.pid, but connections through conninfo,"
                        + " which other nodes use, fail (" + rejection.reason() + "). To fix this, "
                        + accessAdvice(rejection.sqlState(), rejection.reason()));
    }

    /// Detects a primary that is read-only by default, typically a former read replica. The agent's own writes
    /// still succeed, so the write probe misses it.
    private Optional<ServerProblem> readOnly(Observation observation) {
        return observation.runsAs(Role.PRIMARY) && sources.readOnly().getAsBoolean()
                ? problem(
                        Reason.WRITE_REFUSED,
                        "The primary rejects client writes because default_transaction_read_only is on. Run ALTER"
                                + " SYSTEM SET default_transaction_read_only = off, then SELECT pg_reload_conf().")
                : Optional.empty();
    }

    private static ServerProblem unconfirmed(Readiness.Unconfirmed found) {
        return new ServerProblem(
                Reason.COMMITS_WAIT_FOR_NOBODY,
                found.words()
                        + ". Restore the standbys, or correct the setting (pg_stat_replication lists the connected"
                        + " standbys).");
    }

    private Optional<ServerProblem> standbyProblem(Observation observation, long nowMillis) {
        if (!observation.runsAs(Role.STANDBY) || observation.status() == null) {
            return Optional.empty();
        }
        Long since = observation.detachedSince();
        boolean shouldStream =
                !observation.status().receiver().primaryConninfo().isEmpty();
        if (shouldStream && since != null && nowMillis - Math.max(since / 1_000_000, replayHeldAt) >= DETACHED_MILLIS) {
            return problem(
                    Reason.STANDBY_DETACHED,
                    "The standby has not been streaming for more than " + DETACHED_MILLIS / 1000
                            + " s. See the server log for the reason.");
        }
        String blocked = observation.status().receiver().replayBlockedBy();
        if (observation.status().receiver().settingsTooLow()) {
            // Older versions of `node check` recognize this problem by the prefix of the text.
            return problem(
                    Reason.REPLICATION_STALLED,
                    "it replays nothing more: " + blocked
                            + ". Raise the setting on this standby and restart it."
                            + " Until then, it is the last choice in a failover.");
        }
        if (stall.isStalled(nowMillis) && blocked != null) {
            return problem(
                    Reason.REPLICATION_STALLED,
                    "The standby has replayed nothing for " + ReplicationStall.TIMEOUT_MILLIS / 1000 + " s: " + blocked
                            + ". Until replay resumes, it is the last choice in a failover.");
        }
        return stall.isStalled(nowMillis)
                ? problem(
                        Reason.REPLICATION_STALLED,
                        "The standby is streaming and lagging, but has made no progress for "
                                + ReplicationStall.TIMEOUT_MILLIS / 1000
                                + " s. Check whether its disk or network has stalled.")
                : Optional.empty();
    }

    private Optional<ServerProblem> storage(boolean refresh, long nowMillis) {
        if (refresh || storageCheckedAt == Long.MIN_VALUE || nowMillis - storageCheckedAt >= STORAGE_INTERVAL_MILLIS) {
            storageCheckedAt = nowMillis;
            storageProblem = sources.storage().get();
        }
        return storageProblem;
    }

    private static Optional<ServerProblem> problem(Reason reason, String details) {
        return Optional.of(new ServerProblem(reason, details));
    }

    /// Suggests a fix for a failed connection, based on its error.
    private static String accessAdvice(String sqlState, String error) {
        String message = error.toLowerCase(Locale.ROOT);
        if (message.contains("a different server")) {
            return "correct the host and port in conninfo, then reload the agent";
        }
        if (message.contains("does not resolve")) {
            return "correct the host name in conninfo or in DNS";
        }
        if (message.contains("does not support tls")) {
            return "give the server a certificate: pgbaton node enrol --postgres";
        }
        if (message.contains("certificat") || message.contains("ssl") || message.contains("pkix")) {
            return "renew the certificate, or correct sslrootcert and sslmode in conninfo";
        }
        if (sqlState.startsWith("28") || sqlState.startsWith("08")) {
            return "check pg_hba.conf, the role, the password, and the host and port in conninfo";
        }
        return sqlState.equals("42501")
                ? "restore the role's privileges: pgbaton primary register --create-roles"
                : "check what blocks the agent's sessions (\\drds, locks, the server log)";
    }
}
