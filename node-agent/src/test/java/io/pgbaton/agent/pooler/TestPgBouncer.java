package io.pgbaton.agent.pooler;

import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.fleet.client.PgBouncer;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/// A real PgBouncer with default settings and two databases of two connections each. `shop` has the default pool
/// mode (session), and `shop-tx` uses transaction pooling.
final class TestPgBouncer implements AutoCloseable {

    static final String SESSION = "shop";
    static final String TRANSACTION = "shop-tx";
    static final String PASSWORD = "SECRET";

    final Path directory = TestDirectories.temporary("pgbouncer");
    final Path configuration = directory.resolve("pgbouncer.ini");
    final Path databases = directory.resolve("databases.ini");
    /// The command lines of all `psql` processes.
    final Path commandLines = directory.resolve("psql.log");

    private final int port = FreePort.next();
    private final Process process;

    TestPgBouncer(PostgresServer server) throws IOException {
        Files.writeString(databases, entries(server));
        Files.writeString(directory.resolve("users"), "\"postgres\" \"" + PASSWORD + "\"\n");
        Files.writeString(configuration, """
                %%include %s
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_file = %s
                admin_users = postgres
                ignore_startup_parameters = extra_float_digits
                """.formatted(databases, port, directory.resolve("users")));
        Path psql = Files.writeString(directory.resolve("psql"), """
                #!/bin/sh
                printf '%%s\\n' "$*" >> '%s'
                exec '%s' "$@"
                """.formatted(
                        commandLines, server.binaries().program("psql")));
        Files.setPosixFilePermissions(psql, PosixFilePermissions.fromString("rwxr-xr-x"));
        List<String> command = List.of(PgBouncer.program().orElseThrow().toString(), configuration.toString());
        process = new ProcessBuilder(server.user().command(command))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("pgbouncer.log").toFile())
                .start();
        await("PgBouncer").atMost(Duration.ofSeconds(60)).ignoreExceptions().untilAsserted(this::admin);
    }

    /// Returns the database file for `server`.
    static String entries(PostgresServer server) {
        return """
                [databases]\r
                shop = host=127.0.0.1 port=%1$d dbname=postgres pool_size=2\r
                shop-tx = user=postgres password='it''s port=1' pool_mode=transaction port=%1$d host=127.0.0.1 \
                dbname=postgres pool_size=2\r
                """.formatted(server.port());
    }

    AgentConfig.Pooler pooler() {
        return new AgentConfig.Pooler(
                Conninfo.parse("host=127.0.0.1 user=postgres dbname=pgbouncer password=" + PASSWORD + " port=" + port),
                databases,
                List.of(SESSION, TRANSACTION));
    }

    PostgresPrograms programs() {
        return new PostgresPrograms(Optional.of(directory), Map.of());
    }

    PgBouncerStatus admin(String... commands) throws IOException {
        return new PgBouncerConsole(pooler().console(), programs()).run(List.of(commands));
    }

    PgBouncerStatus.Database database(String name) throws IOException {
        return Objects.requireNonNull(admin().databases().get(name));
    }

    String setting(String name) {
        List<String> lines = new CopyOnWriteArrayList<>();
        programs()
                .with("PGPASSWORD", PASSWORD)
                .run(
                        List.of("psql", "-XAt", "-d", pooler().console().toString(), "-c", "SHOW CONFIG"),
                        Duration.ofSeconds(60),
                        lines::add);
        return lines.stream()
                .filter(line -> line.startsWith(name + "|"))
                .map(line -> line.split("\\|", -1)[1])
                .findFirst()
                .orElseThrow();
    }

    Connection connect(String database) throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/" + database
                + "?user=postgres&prepareThreshold=0&socketTimeout=60&password=" + PASSWORD);
    }

    void send(Signal signal) {
        signal.sendTo(process.pid());
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        TestDirectories.delete(directory);
    }
}
