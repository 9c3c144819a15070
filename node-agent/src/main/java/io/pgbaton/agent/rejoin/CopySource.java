package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.decide.CopyRules;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The server from which this node is rewound or cloned. A frozen server keeps its connections open, so the copy itself
/// would not notice that it is gone.
final class CopySource {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();
    /// One slow response from a busy source must not discard a long copy.
    private static final long PATIENCE_NANOS = Duration.ofSeconds(5).toNanos();

    private final Sessions sessions;
    private final DecisionLogState decisions;
    private final NodeId node;
    private final Conninfo conninfo;
    private long due = System.nanoTime();
    private long usefulAt = System.nanoTime();
    private boolean obsolete;
    private @Nullable Role role;

    CopySource(ServerContext server, DecisionLogState decisions, NodeId node) throws IOException {

        this.sessions = Sessions.of(server.config());
        this.decisions = decisions;
        this.node = node;
        this.conninfo = server.streaming().conninfoOf(decisions.log().view(), node);
    }

    Conninfo conninfo() {
        return conninfo;
    }

    /// Whether the copy must end. The result stays true.
    boolean isObsolete() {
        if (CopyRules.continues(decisions.log(), node, this::runsAs)) {
            usefulAt = System.nanoTime();
        }
        obsolete |= System.nanoTime() - usefulAt > PATIENCE_NANOS;
        return obsolete;
    }

    /// Queries the server at most once per second. A server that does not respond has no role.
    boolean runsAs(Role expected) {
        if (System.nanoTime() - due >= 0) {
            try (Connection connection = sessions.open(conninfo, TIMEOUT)) {
                role = Jdbc.row(connection, "SELECT pg_catalog.pg_is_in_recovery()", row -> row.getBoolean(1))
                        ? Role.STANDBY
                        : Role.PRIMARY;
            } catch (SQLException _) {
                role = null;
            }
            due = System.nanoTime() + INTERVAL_NANOS;
        }
        return role == expected;
    }
}
