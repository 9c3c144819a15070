package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.action.ClusterContext;
import io.pgbaton.agent.action.MoveResult;
import io.pgbaton.agent.action.MoveScope;
import io.pgbaton.agent.action.ReplicationSettings;
import io.pgbaton.agent.action.ServerContext;
import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.decide.StandbyDiagnosis;
import io.pgbaton.agent.failover.ElectionResponder;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.postgres.InheritedSettings;
import io.pgbaton.agent.postgres.LocalPostgres;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.agent.postgres.wal.StartupProcess;
import io.pgbaton.agent.postgres.wal.UpstreamQuery;
import io.pgbaton.agent.postgres.wal.WalAvailability;
import io.pgbaton.agent.postgres.wal.WalFiles;
import io.pgbaton.agent.report.Events;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.FreezeAnswer;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Configures the server to stream from an upstream, and verifies that it receives WAL from that upstream on the
/// expected timeline.
final class UpstreamAttachment {

    private final ServerContext server;
    private final ClusterContext cluster;
    private final ReplicationSettings replicationSettings;
    private final UpstreamQuery upstreams;
    private final WalAvailability walAvailability;
    private final StartupProcess startup;
    private final InheritedSettings files;
    private WalAvailability.@Nullable Position awaitedWal;
    private long awaitedSince;

    UpstreamAttachment(
            ServerContext server,
            ClusterContext cluster,
            ReplicationSettings replicationSettings,
            UpstreamQuery upstreams) {
        this.server = server;
        this.cluster = cluster;
        this.replicationSettings = replicationSettings;
        this.upstreams = upstreams;
        this.walAvailability = new WalAvailability(Sessions.of(server.config()));
        PostgresPrograms programs = LocalPostgres.programs(server.config());
        this.startup = new StartupProcess(server.directory(), programs);
        this.files = new InheritedSettings(server.config(), server.directory(), programs);
    }

    MoveResult attach(TimelineComparison.Plan plan, MoveScope scope) throws SQLException, IOException {
        Conninfo upstream = conninfo(plan.upstream());
        if (server.config().server().replication().slots()
                && scope.call(() -> upstreams.createSlot(upstream, replicationSettings.slot()))
                        .isEmpty()) {
            return MoveResult.PREEMPTED;
        }
        server.postgres().configure(replicationSettings.toFollow(upstream));
        return awaitStreaming(
                plan.isDirect() ? Optional.of(plan.positions().timeline()) : Optional.empty(),
                upstream,
                scope,
                server.timeouts().follow());
    }

    /// Like [#attach], for a server that does not accept connections yet. Writes the configuration file directly.
    MoveResult attachAtStart(NodeId node, MoveScope scope) throws SQLException, IOException {
        Conninfo upstream = conninfo(node);
        if (server.config().server().replication().slots()
                && scope.call(() -> upstreams.createSlot(upstream, replicationSettings.slot()))
                        .isEmpty()) {
            return MoveResult.PREEMPTED;
        }
        server.directory().autoConf().set(replicationSettings.toFollow(upstream));
        Postgres.Outcome read = server.postgres().reload();
        return read.done()
                ? awaitStreaming(
                        Optional.empty(), upstream, scope, server.timeouts().rejoin())
                : MoveResult.failed(read.message());
    }

    /// Waits until the server streams from `upstream`. An empty `timeline` accepts any timeline.
    MoveResult awaitStreaming(Optional<Timeline> timeline, Conninfo upstream, MoveScope scope, Duration timeout) {
        Optional<Lsn> before = replayed(server.observer().observe());
        boolean attached = Pause.until(
                () -> scope.isCancelled() || isReceivingFrom(server.observer().observe(), upstream, timeline),
                timeout,
                20);
        if (scope.isCancelled()) {
            return MoveResult.PREEMPTED;
        }
        if (!attached) {
            boolean progressing = !replayed(server.observer().last()).equals(before);
            return MoveResult.failed("streaming did not start within " + timeout.toSeconds() + " s"
                    + (progressing ? ", although WAL replay is progressing" : ""));
        }
        return adopt(cluster.decisions().log().view());
    }

    MoveResult adopt(ClusterView view) {
        cluster.durable().change(standing -> standing.adopt(view.term(), view.version()));
        cluster.heartbeats().publish();
        return MoveResult.DONE;
    }

    private static boolean isReceivingFrom(Observation observation, Conninfo upstream, Optional<Timeline> timeline) {
        ServerStatus status = observation.status();
        return observation.streams()
                && status != null
                && status.receiver().isConnectedTo(upstream)
                && timeline.filter(wanted -> !wanted.equals(status.wal().timeline()))
                        .isEmpty();
    }

    private static Optional<Lsn> replayed(Observation observation) {
        return ElectionResponder.position(observation).map(position -> position.replayed());
    }

    /// Checks, before attaching, whether the upstream has the WAL that follows the local WAL. Reports nothing if an
    /// archive may have it.
    Optional<StandbyDiagnosis> missingWal(TimelineComparison.Plan plan, MoveScope scope)
            throws SQLException, IOException {
        FreezeAnswer.Position position = plan.positions().local();
        return plan.isDirect() && usesArchive()
                ? Optional.empty()
                : missingWal(plan.upstream(), position, position.furthest(), scope)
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
        return progressing
                ? Optional.empty()
                : missingWal(plan.upstream(), at.get(), at.get().replayed(), scope);
    }

    /// The same check for a server that does not accept connections because recovery is waiting for missing WAL.
    /// Without an upstream, that WAL can only come from an archive.
    Optional<StandbyDiagnosis> missingWalAtStartup(NodeId upstream, MoveScope scope) throws SQLException, IOException {
        Optional<WalAvailability.Position> need = startup.neededPosition();
        if (need.isEmpty()) {
            return Optional.empty();
        }
        boolean noUpstream =
                server.directory().autoConf().get("primary_conninfo").orElse("").isEmpty();
        return noUpstream
                ? Optional.of(
                        lost(need.get(), "recovery needs WAL from " + need.get() + " onward, which is not available"))
                : missingWal(upstream, need.get(), scope);
    }

    /// Returns how long recovery has been waiting for missing WAL.
    long startupWaitMillis() {
        return startup.waitingMillis();
    }

    /// Rounds down to the start of the segment, because a WAL receiver requests whole segments.
    private Optional<StandbyDiagnosis> missingWal(
            NodeId upstream, FreezeAnswer.Position position, Lsn from, MoveScope scope)
            throws SQLException, IOException {
        WalFiles files = WalFiles.of(server.directory(), position.timeline());
        return missingWal(
                upstream,
                new WalAvailability.Position(position.timeline(), new Lsn(from.bytes() - files.offsetOf(from))),
                scope);
    }

    private Optional<StandbyDiagnosis> missingWal(NodeId upstream, WalAvailability.Position need, MoveScope scope)
            throws SQLException, IOException {
        ClusterView view = cluster.decisions().log().view();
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
        Conninfo streaming = replicationSettings.forBackup(conninfo(node));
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
        try (Connection connection =
                        server.postgres().connect(server.config().timing().hang());
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            return row.next() && row.getBoolean(1);
        } catch (SQLException e) {
            // If in doubt, answer so that the data directory is not replaced.
            return true;
        }
    }

    private Conninfo conninfo(NodeId node) throws IOException {
        return replicationSettings.conninfoOf(cluster.decisions().log().view(), node);
    }

    /// The event is a failover follow only if the node was a member before the failover. `previousTerm` is the term
    /// it had adopted until then.
    void emitFollowEvent(NodeId upstream, Term previousTerm) {
        ClusterView view = cluster.decisions().log().view();
        boolean failedOver = view.policy()
                .failedOver()
                .filter(last -> last.term().equals(view.term()))
                .isPresent();
        boolean wasMember = previousTerm.isAbove(Term.NONE) && view.term().isAbove(previousTerm);
        EventKind kind = view.isPrimary(upstream) && failedOver && wasMember
                ? EventKind.FAILOVER_FOLLOW
                : EventKind.STANDBY_FOLLOW;
        cluster.events()
                .emit(kind, Events.Content.succeeded("Streaming from " + view.nameOf(upstream), facts(view, upstream)));
    }

    private static Map<String, String> facts(ClusterView view, NodeId upstream) {
        return view.member(upstream)
                .map(member -> Map.of(
                        "upstream", upstream.toString(),
                        "upstream_name", member.profile().name(),
                        "upstream_conninfo", member.profile().address().conninfo()))
                .orElse(Map.of("upstream", upstream.toString()));
    }
}
