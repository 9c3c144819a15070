package io.pgbaton.agent.act.rejoin;

import io.pgbaton.agent.act.context.ClusterContext;
import io.pgbaton.agent.act.context.MoveResult;
import io.pgbaton.agent.act.context.MoveScope;
import io.pgbaton.agent.act.context.ServerContext;
import io.pgbaton.agent.act.promote.ElectionResponder;
import io.pgbaton.agent.act.upkeep.ReplicationSettings;
import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.inherited.InheritedSettings;
import io.pgbaton.agent.observe.Observation;
import io.pgbaton.agent.postgres.LocalPostgres;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.postgres.process.PostgresPrograms;
import io.pgbaton.agent.postgres.session.Sessions;
import io.pgbaton.agent.postgres.status.ServerStatus;
import io.pgbaton.agent.postgres.wal.StartupProcess;
import io.pgbaton.agent.postgres.wal.UpstreamQuery;
import io.pgbaton.agent.postgres.wal.WalAvailability;
import io.pgbaton.agent.postgres.wal.WalFiles;
import io.pgbaton.agent.remedy.StandbyDiagnosis;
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

/// Configures the server to stream from an upstream, and verifies that it receives WAL from that upstream on the
/// expected timeline.
final class UpstreamAttachment {

    private final ServerContext server;
    private final ClusterContext cluster;
    private final ReplicationSettings replicationSettings;
    private final UpstreamQuery upstreams;
    private final WalAvailability supply;
    private final StartupProcess startup;
    private final InheritedSettings files;
    private WalAvailability.@Nullable Need awaited;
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
        this.supply = new WalAvailability(
                new Sessions(server.config().server().replication().passfile()));
        PostgresPrograms programs = LocalPostgres.programs(server.config());
        this.startup = new StartupProcess(server.directory(), programs);
        this.files = new InheritedSettings(server.config(), server.directory(), programs);
    }

    MoveResult attach(TimelineComparison.Plan plan, MoveScope scope) throws SQLException, IOException {
        Conninfo upstream = conninfo(plan.upstream());
        if (server.config().server().replication().slots()
                && scope.ask(() -> upstreams.createSlot(upstream, replicationSettings.slot()))
                        .isEmpty()) {
            return MoveResult.GAVE_WAY;
        }
        server.postgres().configure(replicationSettings.following(upstream));
        return until(
                plan.isDirect() ? Optional.of(plan.course().timeline()) : Optional.empty(),
                upstream,
                scope,
                server.patience().follow());
    }

    /// Like [#attach], for a server that does not accept connections yet. Writes the configuration file directly.
    MoveResult attachAtStart(NodeId node, MoveScope scope) throws SQLException, IOException {
        Conninfo upstream = conninfo(node);
        if (server.config().server().replication().slots()
                && scope.ask(() -> upstreams.createSlot(upstream, replicationSettings.slot()))
                        .isEmpty()) {
            return MoveResult.GAVE_WAY;
        }
        server.directory().autoConf().set(replicationSettings.following(upstream));
        Postgres.Outcome read = server.postgres().reload();
        return read.done()
                ? until(Optional.empty(), upstream, scope, server.patience().rejoin())
                : MoveResult.failed(read.words());
    }

    /// Waits until the server streams from `upstream`. An empty `timeline` accepts any timeline.
    MoveResult until(Optional<Timeline> timeline, Conninfo upstream, MoveScope scope, Duration patience) {
        Optional<Lsn> before = replayed(server.observer().look());
        boolean attached = Pause.until(
                () -> scope.isOver() || receives(server.observer().look(), upstream, timeline), patience, 20);
        if (scope.isOver()) {
            return MoveResult.GAVE_WAY;
        }
        if (!attached) {
            boolean getsOn = !replayed(server.observer().last()).equals(before);
            return MoveResult.failed("streaming did not start within " + patience.toSeconds() + " s"
                    + (getsOn ? ", although WAL replay is progressing" : ""));
        }
        ClusterView view = cluster.decisions().log().view();
        cluster.durable().change(standing -> standing.adopt(view.term(), view.version()));
        cluster.heartbeats().beat();
        return MoveResult.DONE;
    }

    private static boolean receives(Observation seen, Conninfo upstream, Optional<Timeline> timeline) {
        ServerStatus status = seen.status();
        return seen.streams()
                && status != null
                && status.receiver().comesFrom(upstream)
                && timeline.filter(wanted -> !wanted.equals(status.wal().timeline()))
                        .isEmpty();
    }

    private static Optional<Lsn> replayed(Observation seen) {
        return ElectionResponder.position(seen).map(position -> position.replayed());
    }

    /// Checks, before attaching, whether the upstream has the WAL that follows the local WAL. Reports nothing if an
    /// archive may have it.
    Optional<StandbyDiagnosis> missing(TimelineComparison.Plan plan, MoveScope scope) throws SQLException, IOException {
        FreezeAnswer.Position own = plan.course().own();
        return plan.isDirect() && usesArchive()
                ? Optional.empty()
                : missing(plan.upstream(), own, own.furthest(), scope)
                        .filter(found -> !(found instanceof StandbyDiagnosis.InArchive));
    }

    /// Checks, after a failed attach, whether the upstream has the WAL at the replay position. Reports nothing
    /// while replay is progressing.
    Optional<StandbyDiagnosis> missingNow(TimelineComparison.Plan plan, MoveScope scope)
            throws SQLException, IOException {
        Observation seen = server.observer().look();
        Optional<FreezeAnswer.Position> at = ElectionResponder.position(seen);
        if (at.isEmpty() || seen.isDelayed() || isPaused()) {
            return Optional.empty();
        }
        Duration watched = Duration.ofSeconds(usesArchive() ? 5 : 1);
        boolean getsOn = Pause.until(
                () -> !ElectionResponder.position(server.observer().look()).equals(at), watched, 50);
        return getsOn
                ? Optional.empty()
                : missing(plan.upstream(), at.get(), at.get().replayed(), scope);
    }

    /// The same check for a server that does not accept connections because recovery is waiting for missing WAL.
    /// Without an upstream, that WAL can only come from an archive.
    Optional<StandbyDiagnosis> missingAtStart(NodeId upstream, MoveScope scope) throws SQLException, IOException {
        Optional<WalAvailability.Need> need = startup.need();
        if (need.isEmpty()) {
            return Optional.empty();
        }
        boolean alone =
                server.directory().autoConf().get("primary_conninfo").orElse("").isEmpty();
        return alone
                ? Optional.of(lost(need.get(), "recovery needs WAL from " + need.get() + " onward, which is not available"))
                : missing(upstream, need.get(), scope);
    }

    /// Returns how long recovery has been waiting for missing WAL.
    long waitsAtStartMillis() {
        return startup.waitsMillis();
    }

    /// Rounds down to the start of the segment, because a WAL receiver requests whole segments.
    private Optional<StandbyDiagnosis> missing(NodeId upstream, FreezeAnswer.Position own, Lsn from, MoveScope scope)
            throws SQLException, IOException {
        WalFiles files = WalFiles.of(server.directory(), own.timeline());
        return missing(
                upstream,
                new WalAvailability.Need(own.timeline(), new Lsn(from.bytes() - files.offsetOf(from))),
                scope);
    }

    private Optional<StandbyDiagnosis> missing(NodeId upstream, WalAvailability.Need need, MoveScope scope)
            throws SQLException, IOException {
        ClusterView view = cluster.decisions().log().view();
        Optional<String> lacks = lacks(upstream, need, scope);
        if (lacks.isEmpty()) {
            return Optional.empty();
        }
        String why = view.nameOf(upstream) + " has already removed the WAL from " + need + " onward: " + lacks.get();
        // A standby that was itself cloned has no WAL from before its clone.
        Optional<NodeId> primary = view.primary().filter(node -> !node.equals(upstream));
        return primary.isPresent() && lacks(primary.get(), need, scope).isEmpty()
                ? Optional.of(new StandbyDiagnosis.AtPrimary(primary.get(), why))
                : Optional.of(lost(need, why));
    }

    /// Also returns empty if `scope` is canceled.
    private Optional<String> lacks(NodeId node, WalAvailability.Need need, MoveScope scope)
            throws SQLException, IOException {
        Conninfo streaming = replicationSettings.forBackup(conninfo(node));
        return scope.ask(() -> supply.lacks(streaming, need)).flatMap(lacks -> lacks);
    }

    /// If an archive is configured, its grace period starts when this WAL is first found to be missing.
    private StandbyDiagnosis lost(WalAvailability.Need need, String why) {
        StandbyDiagnosis.Lost lost = new StandbyDiagnosis.Lost("log gone at " + need, why);
        if (!usesArchive()) {
            return lost;
        }
        if (!need.equals(awaited)) {
            awaited = need;
            awaitedSince = System.nanoTime();
        }
        return new StandbyDiagnosis.InArchive(lost, (System.nanoTime() - awaitedSince) / 1_000_000);
    }

    /// Reads the configuration files if the server does not accept connections.
    private boolean usesArchive() {
        return server.observer().last().status() == null
                ? !files.configured("restore_command").isBlank()
                : says("SELECT pg_catalog.current_setting('restore_command') <> ''");
    }

    private boolean isPaused() {
        return says("SELECT pg_catalog.pg_is_in_recovery() AND pg_catalog.pg_is_wal_replay_paused()");
    }

    private boolean says(String question) {
        try (Connection connection =
                        server.postgres().connect(server.config().timing().hang());
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(question)) {
            return row.next() && row.getBoolean(1);
        } catch (SQLException e) {
            // If in doubt, answer so that the data directory is not replaced.
            return true;
        }
    }

    private Conninfo conninfo(NodeId node) throws IOException {
        return replicationSettings.known(cluster.decisions().log().view(), node);
    }
}
