package io.pgbaton.fleet.access;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.process.Deadline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/// Queries the PostgreSQL servers directly over SQL, so that checks do not depend on what pgbaton reports.
public final class ServerClient {

    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(200);

    private static final Duration PRIMARY_TIMEOUT = Duration.ofSeconds(15);

    private static final String SNAPSHOT_QUERY = """
            SELECT pg_is_in_recovery(),
                   CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END,
                   CASE WHEN pg_is_in_recovery()
                        THEN (SELECT received_tli FROM pg_stat_wal_receiver)
                        ELSE ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int END,
                   (SELECT count(*) FROM pg_stat_replication
                     WHERE state = 'streaming' AND application_name NOT LIKE 'pg\\_%'),
                   EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming')
            """;

    private final OperatorLogin login;
    private final Duration connectTimeout;

    public ServerClient(OperatorLogin login) {
        this(login, CONNECT_TIMEOUT);
    }

    /// Uses a connect timeout other than the default 200 ms. The query timeout is one second longer.
    public ServerClient(OperatorLogin login, Duration connectTimeout) {
        this.login = login;
        this.connectTimeout = connectTimeout;
    }

    /// Returns the server's state, or empty if it does not respond.
    public Optional<ServerSnapshot> snapshot(NodePlan node) {
        try (Connection connection = connect(node, Secrets.SUPERUSER, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(SNAPSHOT_QUERY)) {
            row.next();
            String lsn = row.getString(2);
            return Optional.of(new ServerSnapshot(
                    row.getBoolean(1), row.getInt(3), lsn == null ? "-" : lsn, row.getInt(4), row.getBoolean(5)));
        } catch (SQLException e) {
            return Optional.empty();
        }
    }

    /// Returns the node that accepts writes, or the first one if there are several.
    public Optional<NodePlan> primaryOf(ClusterPlan cluster) {
        return cluster.nodes().stream()
                .filter(node -> snapshot(node).filter(ServerSnapshot::isPrimary).isPresent())
                .findFirst();
    }

    /// Returns the primary of a cluster that must have one. Retries, because a query can time out on a busy
    /// machine.
    public NodePlan requirePrimary(ClusterPlan cluster) {
        return Deadline.in(PRIMARY_TIMEOUT)
                .awaitFound(() -> primaryOf(cluster))
                .orElseThrow(() -> new FleetException(
                        "Cluster " + cluster.name() + " has no primary after " + PRIMARY_TIMEOUT.toSeconds() + " s"));
    }

    /// Whether the cluster has one primary and every other node streams from it.
    public boolean isFullyStreaming(ClusterPlan cluster) {
        int standbys = cluster.nodes().size() - 1;
        return primaryOf(cluster)
                .flatMap(this::snapshot)
                .filter(snapshot -> snapshot.attached() == standbys)
                .isPresent();
    }

    /// Runs each statement separately as the superuser, with a timeout of 60 s.
    public void execute(NodePlan node, String database, List<String> statements) {
        Properties properties = credentials(Secrets.SUPERUSER);
        properties.setProperty("socketTimeout", "60");
        try (Connection connection = DriverManager.getConnection(node.jdbcUrl(database), properties);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        } catch (SQLException e) {
            throw new FleetException(node.label() + " failed to run a statement: " + e.getMessage(), e);
        }
    }

    /// Connects as `user`, one of the fleet's two roles. By default, the TCP connection times out after 200 ms and
    /// a response after one second.
    ///
    /// The login as a whole has no timeout. The driver would abandon a slow login without stopping it, and on a
    /// busy machine the abandoned logins would starve every retry.
    public Connection connect(NodePlan node, String user, String database) throws SQLException {
        probe(node);
        Properties properties = credentials(user);
        String seconds = Long.toString(connectTimeout.toSeconds() + 1);
        properties.setProperty("connectTimeout", seconds);
        properties.setProperty("socketTimeout", seconds);
        return DriverManager.getConnection(node.jdbcUrl(database), properties);
    }

    private Properties credentials(String user) {
        Properties properties = login.postgres(user);
        properties.setProperty("ApplicationName", "pgbaton-sandbox");
        return properties;
    }

    /// Tests the TCP connection first, because the driver's connect timeout has a resolution of one second.
    private void probe(NodePlan node) throws SQLException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(node.host(), node.postgresPort()), (int) connectTimeout.toMillis());
        } catch (IOException e) {
            throw new SQLException(node.label() + " does not accept connections: " + e.getMessage(), "08001", e);
        }
    }
}
