package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.decide.StandbyDiagnosis;
import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.agent.failover.ElectionResponder;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.MoveScope;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.InheritedSettings;
import io.pgbaton.agent.postgres.LocalPostgres;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.agent.postgres.wal.StartupProcess;
import io.pgbaton.agent.postgres.wal.UpstreamQuery;
import io.pgbaton.agent.postgres.wal.WalAvailability;
import io.pgbaton.agent.postgres.wal.WalFiles;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.FreezeAnswer;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Determines whether a standby needs WAL that its upstream has removed (rule R2).
final class MissingWalCheck {
    private final ServerContext server;
    private final ClusterContext cluster;
    private final WalAvailability walAvailability;
    private final StartupProcess startup;
    private final InheritedSettings files;
    private WalAvailability.@Nullable Position awaitedWal;
    private long awaitedSince;

    MissingWalCheck(ServerContext server, ClusterContext cluster) {
        this.server = server;
        this.cluster = cluster;
        this.walAvailability = new WalAvailability(Sessions.of(server.config()));
        PostgresPrograms programs = LocalPostgres.programs(server.config());
        this.startup = new StartupProcess(server.directory(), programs);
        this.files = new InheritedSettings(server.config(), server.directory(), programs);
    }

    /// Checks, before attaching, whether the upstream has the WAL that follows the local WAL. Reports nothing if an
    /// archive may have it.
    Optional<StandbyDiagnosis> missingWal(TimelineComparison.Plan plan, MoveScope scope)
            throws SQLException, IOException {
        FreezeAnswer.Position position = plan.positions().local();
        return plan.isDirect() && usesArchive()
                ? Optional.empty()
                : missingWal(plan, new LocalWalEnd(server).read(position, position.furthest()), scope)
                        .filter(found -> !(found instanceof StandbyDiagnosis.InArchive));
    }

    /// Checks, after a failed attach, whether the upstream has the WAL at the replay position. Reports nothing
    /// while replay is progressing.
    Optional<StandbyDiagnosis> missingWalAfterAttempt(TimelineComparison.Plan plan, MoveScope scope)
            throws SQLException, IOException {
        Observation observation = server.observer().observe();
        Optional<FreezeAnswer.Position> at = ElectionResponder.position(observation);
        if (at.isEmpty() || observation.isDelayed() || isPaused()) {
            return Optional.empty();
        }
        Duration observationPeriod = Duration.ofSeconds(usesArchive() ? 5 : 1);
        boolean progressing = Pause.until(
                () -> !ElectionResponder.position(server.observer().observe()).equals(at), observationPeriod, 50);
        // Replay that is busy with one record, or blocked by a query, still has WAL to apply.
        Lsn replayed = at.get().replayed();
        return progressing || !new LocalWalEnd(server).read(at.get(), replayed).equals(replayed)
                ? Optional.empty()
                : missingWal(plan, replayed, scope);
    }

    /// The same check for a server that does not accept connections because recovery is waiting for missing WAL.
    /// Unless the server `mayStream`, that WAL can only come from an archive.
    Optional<StandbyDiagnosis> missingWalAtStartup(NodeId upstream, boolean mayStream, MoveScope scope)
            throws SQLException, IOException {
        Optional<Lsn> from = startup.neededPosition();
        Conninfo address = server.streaming().forStreaming(conninfo(upstream));
        Optional<TimelineHistory> history = scope.call(() -> new UpstreamQuery(Sessions.of(server.config()))
                .identify(address)
                .history());
        if (from.isEmpty() || history.isEmpty()) {
            return Optional.empty();
        }
        WalAvailability.Position need =
                new WalAvailability.Position(history.get().timelineAt(from.get()), from.get());
        boolean diverged = server.directory()
                .highestTimeline()
                .flatMap(local -> history.get().divergence(local, from.get()))
                .isPresent();
        return mayStream && !diverged
                ? missingWal(upstream, need, scope)
                : Optional.of(lost(need, "recovery needs WAL from " + need + " onward, which is not available"));
    }

    /// Returns how long recovery has been waiting for missing WAL.
    long startupWaitMillis() {
        return startup.waitingMillis();
    }

    /// Rounds down to the start of the segment, because a WAL receiver requests whole segments.
    private Optional<StandbyDiagnosis> missingWal(TimelineComparison.Plan plan, Lsn from, MoveScope scope)
            throws SQLException, IOException {
        Timeline local = plan.positions().local().timeline();
        Lsn start =
                new Lsn(from.bytes() - WalFiles.of(server.directory(), local).offsetOf(from));
        Timeline timeline = plan.isDirect() ? plan.positions().history().timelineAt(start) : local;
        return missingWal(plan.upstream(), new WalAvailability.Position(timeline, start), scope);
    }

    private Optional<StandbyDiagnosis> missingWal(NodeId upstream, WalAvailability.Position need, MoveScope scope)
            throws SQLException, IOException {
        ClusterView view = cluster.view();
        Optional<String> whyUnavailable = whyUnavailable(upstream, need, scope);
        if (whyUnavailable.isEmpty()) {
            return Optional.empty();
        }
        String reason = view.nameOf(upstream) + " has already removed the WAL from " + need + " onward: "
                + whyUnavailable.get();
        // A standby that was itself cloned has no WAL from before its clone.
        Optional<NodeId> primary = view.primary().filter(node -> !node.equals(upstream));
        return primary.isPresent() && whyUnavailable(primary.get(), need, scope).isEmpty()
                ? Optional.of(new StandbyDiagnosis.OnlyOnPrimary(primary.get(), reason))
                : Optional.of(lost(need, reason));
    }

    /// Also returns empty if `scope` is canceled.
    private Optional<String> whyUnavailable(NodeId node, WalAvailability.Position need, MoveScope scope)
            throws SQLException, IOException {
        Conninfo streaming = server.streaming().forBackup(conninfo(node));
        return scope.call(() -> walAvailability.unavailableReason(streaming, need))
                .flatMap(whyUnavailable -> whyUnavailable);
    }

    /// If an archive is configured, its grace period starts when this WAL is first found to be missing.
    private StandbyDiagnosis lost(WalAvailability.Position need, String reason) {
        StandbyDiagnosis.Lost lost = new StandbyDiagnosis.Lost("log gone at " + need, reason);
        if (!usesArchive()) {
            return lost;
        }
        if (!need.equals(awaitedWal)) {
            awaitedWal = need;
            awaitedSince = System.nanoTime();
        }
        return new StandbyDiagnosis.InArchive(lost, (System.nanoTime() - awaitedSince) / 1_000_000);
    }

    /// Reads the configuration files if the server does not accept connections.
    private boolean usesArchive() {
        return server.observer().last().status() == null
                ? !files.configured("restore_command").isBlank()
                : queryBoolean("SELECT pg_catalog.current_setting('restore_command') <> ''");
    }

    private boolean isPaused() {
        return queryBoolean("SELECT pg_catalog.pg_is_in_recovery() AND pg_catalog.pg_is_wal_replay_paused()");
    }

    private boolean queryBoolean(String sql) {
        try (Connection connection = server.connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            return row.next() && row.getBoolean(1);
        } catch (SQLException e) {
            // If in doubt, answer so that the data directory is not replaced.
            return true;
        }
    }

    private Conninfo conninfo(NodeId node) throws IOException {
        return server.streaming().conninfoOf(cluster.view(), node);
    }
}
