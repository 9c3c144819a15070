package io.pgbaton.agent.parameters;

import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.contracts.operation.ClusterParameters;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Checks the values that only a running server can judge: those that its replication slots depend on, and
/// those of loaded extensions.
final class LiveParameterCheck {

    private static final String PROBLEM = """
            SELECT CASE
                WHEN n = 'wal_level' AND v <> 'logical'
                     AND pg_catalog.current_setting('server_version_num')::int < 190000
                     AND EXISTS (SELECT FROM pg_catalog.pg_replication_slots WHERE slot_type = 'logical')
                    THEN 'wal_level must stay logical while logical replication slots exist'
                WHEN n = 'max_replication_slots'
                     AND substring(v FROM '^[0-9]{1,9}$')::int < (SELECT count(*) FROM pg_catalog.pg_replication_slots)
                    THEN 'max_replication_slots is lower than the number of existing slots'
                WHEN NOT EXISTS (SELECT FROM pg_catalog.pg_settings WHERE starts_with(lower(name), substring(n FROM '^.*[.]')))
                    THEN NULL
                WHEN s.name IS NULL THEN format('unrecognized configuration parameter "%s"', n)
                WHEN (s.vartype = 'enum' AND v <> ALL (lower(s.enumvals::text)::text[]))
                     OR (s.vartype = 'bool' AND v !~ '^(on|off|true|false|yes|no|1|0)$')
                     OR (s.vartype IN ('integer', 'real') AND v !~ '^-?[0-9.]+ *([kmgt]?b|[um]?s|min|h|d)?$')
                     OR substring(v FROM '^-?[0-9]+[.]?[0-9]*$')::numeric NOT BETWEEN s.min_val::numeric AND s.max_val::numeric
                    THEN format('invalid value for parameter "%s"', n)
            END
            FROM (SELECT ?::text AS n, lower(?::text) AS v) AS proposed
            LEFT JOIN pg_catalog.pg_settings AS s ON lower(s.name) = n
            """;

    private LiveParameterCheck() {}

    static Optional<String> rejection(ServerContext server, List<ClusterParameters.Difference> changes)
            throws SQLException {
        try (Connection connection = server.connect()) {
            for (ClusterParameters.Difference change :
                    changes.stream().filter(each -> each.to() != null).toList()) {
                Optional<String> problem =
                        Jdbc.column(connection, PROBLEM, change.name(), String.valueOf(change.to())).stream()
                                .filter(Objects::nonNull)
                                .findFirst();
                if (problem.isPresent()) {
                    return problem;
                }
            }
            return Optional.empty();
        }
    }
}
