package io.pgbaton.agent.fitness;

import io.pgbaton.agent.postgres.SettingQuery;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeName;
import io.pgbaton.contracts.report.Defect;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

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

    private static final String NAMES =
            "SELECT application_name FROM pg_catalog.pg_stat_replication WHERE reply_time IS NOT NULL";

    private SenderChecks() {}

    static List<Defect> run(Connection connection, ClusterView view) throws SQLException {
        List<String> shared = SettingQuery.column(connection, SHARED_NAMES);
        List<String> all = SettingQuery.column(connection, NAMES);
        return view.servers().stream()
                .filter(member -> (view.isPrimary(member.node()) ? all : shared)
                        .stream()
                                .anyMatch(name ->
                                        NodeName.same(name, member.profile().name())))
                .map(member -> Defect.of(
                                Defect.FOREIGN_SENDER,
                                Defect.Impact.WARNING,
                                "shares its name with another replication client of the primary, which could confirm synchronous commits in its place",
                                "find that client in pg_stat_replication and give it another application_name")
                        .at(member.node()))
                .toList();
    }
}
