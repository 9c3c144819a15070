package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.TestDirectories;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/// A server that subscribes to a table on a cluster's primary, and a client that keeps inserting into that table.
/// The table has no key, so that a change that is delivered twice shows as a duplicate row.
final class Subscriber implements AutoCloseable {

    static final String SLOT = "orders";
    private static final String DATABASE = "shop";
    private static final String TABLE = "CREATE TABLE orders (id bigint, note text)";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    final PostgresServer server;
    private final AtomicLong lastId = new AtomicLong();
    private final Thread writer = Thread.ofPlatform().daemon().unstarted(this::write);
    private volatile TestNode primary;
    private volatile boolean writing = true;

    Subscriber(PostgresBinaries binaries, TestNode primary) {
        this.server = PostgresServer.in(TestDirectories.temporary("subscriber"), FreePort.next(), binaries);
        this.primary = primary;
    }

    /// Subscribes with a connection string that lists all `nodes`, and starts the load.
    void subscribe(List<TestNode> nodes) throws SQLException {
        server.initdb();
        server.start();
        server.execute(TABLE);
        primary.server.createDatabase(DATABASE);
        execute(TABLE + "; CREATE PUBLICATION orders FOR TABLE orders");
        server.execute("""
                CREATE SUBSCRIPTION %s
                CONNECTION 'host=%s port=%s user=postgres dbname=%s target_session_attrs=read-write connect_timeout=2'
                PUBLICATION orders WITH (copy_data = false%s)
                """.formatted(
                SLOT,
                nodes.stream().map(_ -> "127.0.0.1").collect(Collectors.joining(",")),
                nodes.stream().map(node -> Integer.toString(node.server.port())).collect(Collectors.joining(",")),
                DATABASE,
                server.binaries().majorVersion() >= 17 ? ", failover = true" : ""));
        writer.start();
    }

    void writeTo(TestNode newPrimary) {
        primary = newPrimary;
    }

    /// A new copy of a slot needs snapshots in the WAL, which PostgreSQL itself writes only every 15 s.
    private void write() {
        while (writing) {
            try (Connection connection = connect();
                    Statement statement = connection.createStatement()) {
                while (writing) {
                    long id = lastId.incrementAndGet();
                    statement.execute("INSERT INTO orders VALUES (" + id + ")");
                    if (id % 50 == 0) {
                        statement.execute("SELECT pg_log_standby_snapshot()");
                    }
                    Pause.millis(5);
                }
            } catch (SQLException _) {
                // The primary is changing.
                Pause.millis(50);
            }
        }
    }

    /// Inserts rows that are small in the WAL, but too large for the socket buffers once they are decoded.
    void insertLargeRows() throws SQLException {
        long first = lastId.getAndAdd(40) + 1;
        execute("INSERT INTO orders SELECT " + first + " + n, repeat('x', 1000000) FROM generate_series(0, 39) n");
    }

    /// Waits until the subscriber has a row that is inserted after this call.
    void awaitNewRows() {
        long before = lastId.get();
        await("new rows on the subscriber")
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(server.query("SELECT max(id) > " + before + " FROM orders"))
                        .as(() -> TestDirectories.lastLinesOf(server.log(), 15))
                        .isEqualTo("t"));
    }

    /// Stops the load, and checks that the subscriber has every row of the primary exactly once.
    void assertHasExactlyRowsOfPrimary() throws SQLException, InterruptedException {
        writing = false;
        writer.join();
        long last = lastId.incrementAndGet();
        execute("INSERT INTO orders VALUES (" + last + ")");
        await("the last row")
                .atMost(TIMEOUT)
                .until(() -> server.query("SELECT max(id) FROM orders").equals(Long.toString(last)));
        assertThat(ids(server.jdbcUrl())).isEqualTo(ids(primary.server.jdbcUrl(DATABASE)));
    }

    private static List<Long> ids(String url) throws SQLException {
        List<Long> ids = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT id FROM orders ORDER BY id")) {
            while (row.next()) {
                ids.add(row.getLong(1));
            }
        }
        return ids;
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private Connection connect() throws SQLException {
        return DriverManager.getConnection(primary.server.jdbcUrl(DATABASE));
    }

    @Override
    public void close() {
        writing = false;
        server.close();
    }
}
