package io.pgbaton.agent.health;

import io.pgbaton.agent.concurrent.Scheduler;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.postgres.SessionFailure;
import io.pgbaton.contracts.report.ServerState;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Connects to the server through `conninfo`, as other nodes do. The agent may use a local connection, which would
/// not reveal that `conninfo` leads to no server, the wrong server or a read-only one. A login with TLS and
/// SCRAM is expensive, so a healthy, unchanged server is checked only once a minute.
public final class ConninfoProbe {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /// A busy server times out occasionally.
    private static final int MAX_TIMEOUTS = 6;

    private static final long INTERVAL_MILLIS = 10_000;
    private static final long RETRY_MILLIS = 3_000;
    private static final int MAX_SKIPS = 5;

    /// Checks only the server-wide setting. A role or database may be read-only on purpose.
    private static final String READ_ONLY = """
            SELECT EXISTS (SELECT FROM pg_catalog.pg_settings
                            WHERE name = 'default_transaction_read_only' AND setting = 'on'
                              AND source NOT IN ('user', 'database', 'database user'))
            """;

    private final Postgres postgres;
    private final Supplier<Observation> observer;
    private volatile StatusProbe.@Nullable Rejected rejection;
    private volatile boolean readOnly;
    private int failures;
    /// The server's generation at the last check, if that check found no problem.
    private @Nullable String healthyGeneration;

    private int skips;

    public ConninfoProbe(Postgres postgres, Supplier<Observation> observer) {
        this.postgres = postgres;
        this.observer = observer;
    }

    /// Returns why connections through `conninfo` fail, if they do.
    public Optional<StatusProbe.Rejected> rejection() {
        return Optional.ofNullable(rejection);
    }

    /// Whether transactions are read-only by default.
    public boolean isReadOnly() {
        return readOnly;
    }

    public void schedule(Scheduler scheduler) {
        scheduler.watch(() -> failures == 0 ? INTERVAL_MILLIS : RETRY_MILLIS, "check conninfo", this::probe);
    }

    /// Ignores single failures, and a server that is down, full or not ready, which is reported elsewhere.
    void probe() {
        Observation last = observer.get();
        String generation = last.generation();
        if (generation != null && generation.equals(healthyGeneration) && skips++ < MAX_SKIPS) {
            return;
        }
        skips = 0;
        healthyGeneration = null;
        if (last.state() != ServerState.RUNNING) {
            clearFailure();
            return;
        }
        try (Connection connection = postgres.connectAsClient(TIMEOUT)) {
            readOnly = Jdbc.row(connection, READ_ONLY, row -> row.getBoolean(1));
            healthyGeneration = readOnly ? null : generation;
            clearFailure();
        } catch (SQLException e) {
            String state = SessionFailure.sqlState(e);
            if (state.startsWith("53") || state.startsWith("57")) {
                clearFailure();
            } else if (++failures >= (SessionFailure.of(e) == SessionFailure.TIMED_OUT ? MAX_TIMEOUTS : 2)) {
                rejection = new StatusProbe.Rejected(state, SessionFailure.describe(e));
            }
        }
    }

    private void clearFailure() {
        failures = 0;
        rejection = null;
    }
}
