package io.pgbaton.agent.control;

import io.pgbaton.agent.concurrent.LogThrottle;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.decide.NodeMode;
import io.pgbaton.agent.decide.StandbyClusterRules;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.move.ReplicationSettings;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.RemoteSession;
import io.pgbaton.agent.report.Events;
import io.pgbaton.agent.settings.AppliedSettings;
import io.pgbaton.contracts.report.AgentReport.StandbyClusterRole;
import io.pgbaton.contracts.report.Role;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the node of a cluster without a primary attached to its external source, as [StandbyClusterRules] decides.
/// It runs in the control loop, so it cannot interfere with a promotion.
public final class StandbyCluster {

    private static final Logger LOG = LoggerFactory.getLogger(StandbyCluster.class);
    private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    /// Returns `primary_conninfo` if the server is receiving WAL. The argument is whether an archive counts.
    private static final String SOURCE = """
        SELECT pg_catalog.current_setting('primary_conninfo') WHERE pg_catalog.pg_is_in_recovery()
           AND (?::boolean OR EXISTS (SELECT FROM pg_catalog.pg_stat_wal_receiver WHERE status = 'streaming'))
        """;

    private final ServerContext server;
    private final AppliedSettings applied;
    private final Runnable onChange;
    private final Map<Conninfo, RemoteSession> sessions = new HashMap<>();
    private final LogThrottle warnings = new LogThrottle();
    private long checkedAt = System.nanoTime() - INTERVAL_NANOS;
    private long leaderSeenAt = System.nanoTime();

    public StandbyCluster(ServerContext server, Events events, Runnable onChange) {
        this.applied = new AppliedSettings(server, events, AppliedSettings.SOURCE);
        this.server = server;
        this.onChange = onChange;
    }

    private Optional<AgentConfig.ExternalSource> source() {
        return server.config()
                .server()
                .external()
                .filter(_ -> server.assignment().mode() == NodeMode.EXTERNAL);
    }

    /// Returns null unless this node follows an external source.
    public @Nullable StandbyClusterRole role() {
        AgentConfig.ExternalSource source = source().orElse(null);
        if (source == null) {
            return null;
        }
        StandbyClusterRole leader =
                source.primary().isPresent() ? StandbyClusterRole.LEADER : StandbyClusterRole.ARCHIVE_LEADER;
        String upstream = server.directory().autoConf().get("primary_conninfo").orElse("");
        return leads(source, upstream) ? leader : StandbyClusterRole.FOLLOWER;
    }

    private static boolean leads(AgentConfig.ExternalSource source, String primaryConninfo) {
        try {
            return primaryConninfo.isBlank()
                    || source.nodes().stream().noneMatch(Conninfo.parse(primaryConninfo)::sameServerAs);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    void maintain() {
        Optional<AgentConfig.ExternalSource> source = source();
        if (source.isEmpty()) {
            sessions.values().forEach(RemoteSession::close);
            return;
        }
        Observation last = server.observer().last();
        if ((last.isDown() || last.runsAs(Role.STANDBY)) && System.nanoTime() - checkedAt >= INTERVAL_NANOS) {
            try {
                update(source.get(), last.isDown());
            } catch (SQLException | IOException e) {
                warnings.failed(LOG, "follow the external source", e);
            }
            checkedAt = System.nanoTime();
        }
    }

    private void update(AgentConfig.ExternalSource source, boolean down) throws SQLException, IOException {
        AgentConfig.Node node = server.config().node();
        List<Conninfo> nodes = source.nodes().isEmpty() ? List.of(node.conninfo()) : source.nodes();
        int self = IntStream.range(0, nodes.size())
                .filter(i -> nodes.get(i).sameServerAs(node.conninfo()))
                .findFirst()
                .orElseThrow();
        List<Integer> leaders = IntStream.range(0, source.nodes().size())
                .filter(i -> isLeader(source, nodes.get(i)))
                .boxed()
                .toList();
        if (!leaders.isEmpty()) {
            leaderSeenAt = System.nanoTime();
        }
        // A server may need WAL before it accepts connections, so it never starts without an upstream.
        Optional<Integer> upstream = StandbyClusterRules.upstream(
                self,
                nodes.size(),
                node.election().priority() > 0,
                leaders,
                down ? Long.MAX_VALUE : (System.nanoTime() - leaderSeenAt) / 1_000_000);
        if (upstream.isPresent()) {
            apply(source, upstream.filter(i -> i != self).map(nodes::get));
        }
    }

    private boolean isLeader(AgentConfig.ExternalSource source, Conninfo address) {
        try {
            return sessions
                    .computeIfAbsent(address, _ -> new RemoteSession(server.config()))
                    .query(
                            server.config().node().at(address),
                            connection -> Jdbc.column(
                                    connection,
                                    SOURCE,
                                    Boolean.toString(source.primary().isEmpty())))
                    .stream()
                    .anyMatch(conninfo -> leads(source, conninfo));
        } catch (SQLException e) {
            LOG.debug("Failed to query {}: {}", address, ServerContext.oneLine(e));
            return false;
        }
    }

    private void apply(AgentConfig.ExternalSource source, Optional<Conninfo> leader) throws SQLException, IOException {
        ReplicationSettings replication = server.streaming();
        Optional<Conninfo> upstream = leader.map(address ->
                        replication.forStreaming(server.config().node().at(address)))
                .or(() -> source.primary().map(primary -> {
                    Map<String, String> keywords = new LinkedHashMap<>(
                            replication.forExternalSource(primary).keywords());
                    keywords.putAll(primary.keywords());
                    return new Conninfo(keywords);
                }));
        Map<String, String> settings = new HashMap<>(Map.of(
                "primary_conninfo",
                upstream.map(conninfo -> conninfo.formatForLibpq(
                                server.directory().version().major()))
                        .orElse(""),
                "primary_slot_name",
                leader.isEmpty() ? source.slot() : "",
                // The source's standbys would block every commit after the promotion.
                "synchronous_standby_names",
                ""));
        source.restoreCommand().ifPresent(command -> settings.put("restore_command", command));
        Map<String, String> found = server.directory().autoConf().values();
        Map<String, String> changes = applied.outstanding(settings, found);
        if (source.restoreCommand().isPresent() && !server.state().isCatchingUp()) {
            // Lets the server restore history files, and removes the command after the promotion.
            server.state().markCatchingUp();
        }
        if (!changes.isEmpty()) {
            server.postgres().configure(changes);
            LOG.info(
                    "Following {}",
                    leader.map(address -> "the standby leader at " + address.endpoint())
                            .orElse("the external source as the standby leader"));
            onChange.run();
        }
        applied.applied(settings, found);
    }
}
