package io.pgbaton.agent.fitness;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.KeptSession;
import io.pgbaton.agent.postgres.MemberAddress;
import io.pgbaton.agent.postgres.SessionFailure;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.NodeName;
import io.pgbaton.contracts.report.Defect;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the WAL senders of a primary that could confirm commits in the name of a member (rule E2).
final class SenderChecks {

    /// The sender of a lost connection remains until its timeout, but gets no reply after its successor has started.
    private static final String SHARED_NAMES = """
            SELECT DISTINCT older.application_name
            FROM pg_catalog.pg_stat_replication older, pg_catalog.pg_stat_replication newer
            WHERE pg_catalog.lower(older.application_name) = pg_catalog.lower(newer.application_name)
              AND (older.backend_start, older.pid) < (newer.backend_start, newer.pid)
              AND older.reply_time > newer.backend_start AND newer.reply_time IS NOT NULL
            """;

    private static final String SENDERS =
            "SELECT pid, application_name, reply_time FROM pg_catalog.pg_stat_replication WHERE reply_time IS NOT NULL";
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final ServerContext server;
    private final KeptSession session;

    /// The senders that had the name of a disconnected member in the last run.
    private List<Sender> suspects = List.of();

    private List<NodeId> impersonated = List.of();

    private record Sender(int pid, String lastReply) {
        boolean hasRepliedSince(Sender earlier) {
            return pid == earlier.pid && !lastReply.equals(earlier.lastReply);
        }
    }

    SenderChecks(ServerContext server, KeptSession session) {
        this.server = server;
        this.session = session;
    }

    /// Whether the next run may find that a sender is foreign.
    boolean hasSuspects() {
        return !suspects.isEmpty();
    }

    List<Defect> run(ClusterView view) throws SQLException {
        List<NodeId> found = new ArrayList<>();
        List<Sender> unexplained = new ArrayList<>();
        if (view.isPrimary(server.config().node().id())) {
            List<String> shared = session.query(connection -> Jdbc.column(connection, SHARED_NAMES));
            for (ClusterView.Member member : view.servers()) {
                if (isImpersonated(view, member, unexplained)
                        || shared.stream()
                                .anyMatch(name ->
                                        NodeName.same(name, member.profile().name()))) {
                    found.add(member.node());
                }
            }
        }
        suspects = unexplained;
        impersonated = found;
        return found.stream()
                .map(node -> Defect.of(
                                Defect.FOREIGN_SENDER,
                                Defect.Impact.WARNING,
                                "shares its name with another replication client of the primary, which could confirm synchronous commits in its place",
                                "find that client in pg_stat_replication and give it another application_name")
                        .at(node))
                .toList();
    }

    /// Checks a member that should have no sender: the primary itself, or an absent standby for which commits still
    /// wait. Such a standby lacks what was confirmed in its name, so its defect remains until it streams again.
    private boolean isImpersonated(ClusterView view, ClusterView.Member member, List<Sender> unexplained)
            throws SQLException {
        if (view.isPrimary(member.node())) {
            return !sendersNamedAfter(member).isEmpty();
        }
        if (member.electable()
                || view.policy()
                        .commitsWaitFor()
                        .filter(set -> set.has(member.node()))
                        .isEmpty()
                || mayBeConnected(member)) {
            return false;
        }
        List<Sender> senders = sendersNamedAfter(member);
        unexplained.addAll(senders);
        return impersonated.contains(member.node())
                || senders.stream().anyMatch(sender -> suspects.stream().anyMatch(sender::hasRepliedSince));
    }

    /// A standby is not electable while its agent is down, although its server may be streaming.
    private boolean mayBeConnected(ClusterView.Member member) {
        Optional<Conninfo> address =
                MemberAddress.of(member).map(server.config().node()::at);
        if (address.isEmpty()) {
            return true;
        }
        try (Connection connection = Sessions.of(server.config()).open(address.get(), TIMEOUT)) {
            return !Jdbc.column(connection, "SELECT pid FROM pg_catalog.pg_stat_wal_receiver")
                    .isEmpty();
        } catch (SQLException e) {
            return SessionFailure.of(e) == SessionFailure.ANSWERED && !impersonated.contains(member.node());
        }
    }

    private List<Sender> sendersNamedAfter(ClusterView.Member member) throws SQLException {
        return session
                .query(connection -> Jdbc.rows(
                        connection,
                        SENDERS,
                        row -> Map.entry(row.getString(2), new Sender(row.getInt(1), row.getString(3)))))
                .stream()
                .filter(sender ->
                        NodeName.same(sender.getKey(), member.profile().name()))
                .map(Map.Entry::getValue)
                .toList();
    }
}
