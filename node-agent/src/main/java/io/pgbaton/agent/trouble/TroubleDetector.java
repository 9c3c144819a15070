package io.pgbaton.agent.trouble;

import io.pgbaton.agent.observe.ConninfoProbe;
import io.pgbaton.agent.observe.Observation;
import io.pgbaton.agent.observe.Observer;
import io.pgbaton.agent.observe.StatusProbe;
import io.pgbaton.agent.observe.WriteProbe;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/// Determines the cause of an unhealthy observation from what is known on this host.
public final class TroubleDetector {

    private static final long STORAGE_EVERY_MILLIS = 10_000;
    static final long DETACHED_MILLIS = 10_000;
    static final long STARTING_MILLIS = 10_000;
    static final long CANCELLED_MILLIS = 10_000;

    private final Sources sources;
    private Optional<Trouble> ofStorage = Optional.empty();
    private long storageLookedAt = Long.MIN_VALUE;
    private ReplicationStall stall = ReplicationStall.NONE;
    private long startingSince = -1;
    private long cancelledSince = -1;

    /// The sources of causes.
    ///
    /// @param refusal why the agent's connection was rejected
    /// @param shut why connections through `conninfo` fail
    /// @param readOnly whether transactions are read-only by default
    /// @param stalled whether the last test write timed out
    /// @param refused the error of the last test write
    /// @param unconfirmed the missing synchronous standbys
    /// @param storage a file system problem
    /// @param state why the state directory is not writable
    public record Sources(
            Supplier<Optional<StatusProbe.TurnedAway>> refusal,
            Supplier<Optional<StatusProbe.TurnedAway>> shut,
            BooleanSupplier readOnly,
            BooleanSupplier stalled,
            Supplier<Optional<WriteProbe.Refused>> refused,
            Supplier<Optional<Readiness.Unconfirmed>> unconfirmed,
            Supplier<Optional<Trouble>> storage,
            LongFunction<Optional<String>> state) {}

    public TroubleDetector(Sources sources) {
        this.sources = sources;
    }

    public static TroubleDetector of(
            Observer observer,
            ConninfoProbe conninfoProbe,
            WriteProbe writes,
            StorageCheck storage,
            StateDirectoryCheck state) {
        return new TroubleDetector(new Sources(
                observer::refusal,
                conninfoProbe::shut,
                conninfoProbe::isReadOnly,
                writes::isStalled,
                writes::refused,
                writes::unconfirmed,
                storage::look,
                state::look));
    }

    /// Returns the most important current problem, if any. `nowMillis` is monotonic.
    public Optional<Trouble> behind(Observation seen, long nowMillis) {
        stall = stall.look(seen, nowMillis);
        startingSince = seen.state() != ServerState.STARTING ? -1 : startingSince < 0 ? nowMillis : startingSince;
        return switch (seen.state()) {
            case NO_DATA, STOPPED, STOPPING, REBUILDING -> Optional.empty();
            case CRASHED -> storage(true, nowMillis).or(() -> trouble(Reason.SERVER_CRASHED, "The postmaster is not running."));
            case HUNG -> Optional.of(hung(nowMillis));
            case STARTING -> starting(nowMillis);
            case RUNNING -> running(seen, nowMillis);
        };
    }

    private Trouble hung(long nowMillis) {
        return storage(true, nowMillis)
                .orElseGet(() -> sources.stalled().getAsBoolean()
                        ? new Trouble(
                                Reason.STORAGE_STALLED,
                                "The server responds to queries, but a commit did not reach the disk within write_timeout.")
                        : new Trouble(Reason.SERVER_HUNG, "The postmaster is running but does not respond."));
    }

    private Optional<Trouble> starting(long nowMillis) {
        long lasted = startingSince < 0 ? 0 : nowMillis - startingSince;
        return lasted < STARTING_MILLIS
                ? Optional.empty()
                : trouble(
                        Reason.IN_CRASH_RECOVERY,
                        "PostgreSQL has been starting or recovering for more than " + STARTING_MILLIS / 1000
                                + " s. See the server log for its progress.");
    }

    private Optional<Trouble> running(Observation seen, long nowMillis) {
        return refusal(nowMillis)
                .map(TroubleDetector::refusal)
                .or(() -> storage(sources.refused().get().isPresent(), nowMillis))
                .or(() -> sources.refused().get().map(no -> new Trouble(Reason.WRITE_REFUSED, no.why())))
                .or(() -> sources.state().apply(nowMillis).map(why -> new Trouble(Reason.STATE_NOT_WRITABLE, why)))
                .or(() -> sources.unconfirmed().get().map(TroubleDetector::unconfirmed))
                .or(() -> sources.shut().get().map(TroubleDetector::shut))
                .or(() -> readOnly(seen))
                .or(() -> ofStandby(seen, nowMillis));
    }

    /// Reports canceled queries only if they persist, because a busy server cancels one occasionally.
    private Optional<StatusProbe.TurnedAway> refusal(long nowMillis) {
        Optional<StatusProbe.TurnedAway> refusal = sources.refusal().get();
        boolean cancelled =
                refusal.filter(away -> away.sqlState().equals("57014")).isPresent();
        cancelledSince = !cancelled ? -1 : cancelledSince < 0 ? nowMillis : cancelledSince;
        return refusal.filter(_ -> !cancelled || nowMillis - cancelledSince >= CANCELLED_MILLIS);
    }

    private static Trouble refusal(StatusProbe.TurnedAway away) {
        boolean full = away.sqlState().startsWith("53");
        return full
                ? new Trouble(
                        Reason.TOO_MANY_CONNECTIONS,
                        "PostgreSQL is running but has no free connection for the agent (" + away.why()
                                + "). Raise max_connections or superuser_reserved_connections, or check which clients hold the connections.")
                : new Trouble(
                        Reason.AGENT_TURNED_AWAY,
                        "PostgreSQL is running but rejects the agent's connections (" + away.why() + "). To fix this, "
                                + AccessAdvice.of(away.sqlState(), away.why()));
    }

    private static Trouble shut(StatusProbe.TurnedAway away) {
        return new Trouble(
                Reason.AGENT_TURNED_AWAY,
                "PostgreSQL accepts the agent's connections at the address in postmaster.pid, but connections through conninfo,"
                        + " which other nodes use, fail (" + away.why() + "). To fix this, "
                        + AccessAdvice.of(away.sqlState(), away.why()));
    }

    /// Detects a primary that is read-only by default, typically a former read replica. The agent's own writes
    /// still succeed, so the write probe misses it.
    private Optional<Trouble> readOnly(Observation seen) {
        return seen.runsAs(Role.PRIMARY) && sources.readOnly().getAsBoolean()
                ? trouble(
                        Reason.WRITE_REFUSED,
                        "The primary rejects client writes because default_transaction_read_only is on. Run ALTER"
                                + " SYSTEM SET default_transaction_read_only = off, then SELECT pg_reload_conf().")
                : Optional.empty();
    }

    private static Trouble unconfirmed(Readiness.Unconfirmed found) {
        return new Trouble(
                Reason.COMMITS_WAIT_FOR_NOBODY,
                found.words() + ". Restore the standbys, or correct the setting (pg_stat_replication lists the connected"
                        + " standbys).");
    }

    private Optional<Trouble> ofStandby(Observation seen, long nowMillis) {
        if (!seen.runsAs(Role.STANDBY) || seen.status() == null) {
            return Optional.empty();
        }
        Long since = seen.detachedSince();
        boolean shouldStream = !seen.status().receiver().primaryConninfo().isEmpty();
        if (shouldStream && since != null && nowMillis - since / 1_000_000 >= DETACHED_MILLIS) {
            return trouble(
                    Reason.STANDBY_DETACHED,
                    "The standby has not been streaming for more than " + DETACHED_MILLIS / 1000
                            + " s. See the server log for the reason.");
        }
        String blocked = seen.status().receiver().replayBlockedBy();
        if (seen.status().receiver().settingsTooLow()) {
            return trouble(
                    Reason.REPLICATION_STALLED,
                    "Replay has stopped: " + blocked
                            + ". Raise the setting on this standby and restart it. Until then, it is the last choice in a failover.");
        }
        if (stall.isLong(nowMillis) && blocked != null) {
            return trouble(
                    Reason.REPLICATION_STALLED,
                    "The standby is streaming but has replayed nothing for " + ReplicationStall.PATIENCE_MILLIS / 1000 + " s: "
                            + blocked + ". Until replay resumes, it is the last choice in a failover.");
        }
        return stall.isLong(nowMillis)
                ? trouble(
                        Reason.REPLICATION_STALLED,
                        "The standby is streaming and lagging, but has made no progress for " + ReplicationStall.PATIENCE_MILLIS / 1000
                                + " s. Check whether replay is paused, or whether its disk or network has stalled.")
                : Optional.empty();
    }

    private Optional<Trouble> storage(boolean atOnce, long nowMillis) {
        if (atOnce || storageLookedAt == Long.MIN_VALUE || nowMillis - storageLookedAt >= STORAGE_EVERY_MILLIS) {
            storageLookedAt = nowMillis;
            ofStorage = sources.storage().get();
        }
        return ofStorage;
    }

    private static Optional<Trouble> trouble(Reason reason, String details) {
        return Optional.of(new Trouble(reason, details));
    }
}
