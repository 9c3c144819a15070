package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.client.Application;
import io.pgbaton.fleet.client.ClientSetup;
import io.pgbaton.fleet.client.ConsulDns;
import io.pgbaton.fleet.client.SqlSession;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.naming.NamingException;

/// HAProxy and Consul with the output of `pgbaton cluster connect-info`, and applications that use them. One
/// application keeps its session, and the others open a new session for every write.
final class RoutedClients implements AutoCloseable {

    private final Testbed testbed;
    private final ClientSetup setup;
    private final String haproxyConfig;
    private final ProcessId consul;
    private final Map<String, Application> applications = new HashMap<>();
    private final Map<String, Integer> startupErrors = new HashMap<>();
    private ProcessId haproxy;

    private interface Lookup {
        List<String> addresses() throws NamingException;
    }

    RoutedClients(Testbed testbed) {
        this.testbed = testbed;
        this.setup = new ClientSetup(testbed.fleet());
        this.haproxyConfig = setup.connectInfo("haproxy");
        this.consul = setup.startConsul(setup.connectInfo("consul"));
        this.haproxy = setup.startHaproxy(haproxyConfig);
    }

    /// Returns when every application writes.
    void start() {
        Map<String, Supplier<SqlSession>> sessions = Map.of(
                "kept", () -> setup.libpq(ClientSetup.HAPROXY),
                "proxied", () -> newSessions(() -> List.of(ClientSetup.HAPROXY)),
                "resolved",
                        () -> newSessions(() -> ConsulDns.resolve("primary." + testbed.name() + ".service.consul")));
        ServerClient servers = new ServerClient(testbed.fleet().login(), Duration.ofSeconds(10));
        sessions.forEach((name, session) -> applications.put(
                name,
                Application.start(
                        testbed.cluster(), servers, name, testbed.hosts().client(), session)));
        awaitWrites();
        // Consul starts each check within its interval.
        testbed.hold(Duration.ofSeconds(2));
        applications.forEach((name, application) ->
                startupErrors.put(name, application.errors().size()));
    }

    void restartHaproxy() {
        haproxy.send(Signal.KILL);
        testbed.await("HAProxy to exit", () -> !haproxy.isAlive());
        haproxy = setup.startHaproxy(haproxyConfig);
    }

    void awaitWrites() {
        long now = System.nanoTime();
        applications.forEach((name, application) ->
                testbed.await("writes of the client " + name, () -> application.hasWrittenSince(now)));
    }

    void checkUndisturbed(String fault) {
        awaitWrites();
        applications.forEach((name, application) -> application.errors().stream()
                .skip(startupErrors.getOrDefault(name, 0))
                .findFirst()
                .ifPresent(error -> testbed.fail("after " + fault + ", the client " + name + " got " + error)));
    }

    void checkNoWriteReachedAStandby() {
        applications.forEach((name, application) -> testbed.check(
                application.readOnlyErrors() == 0,
                application.readOnlyErrors() + " writes of the client " + name + " reached a read-only server"));
    }

    @Override
    public void close() {
        haproxy.send(Signal.KILL);
        consul.send(Signal.KILL);
        applications.values().forEach(Application::close);
    }

    private SqlSession newSessions(Lookup lookup) {
        return new SqlSession() {
            @Override
            public void execute(String sql) throws SQLException {
                try {
                    writeToEach(lookup.addresses(), sql);
                } catch (NamingException e) {
                    throw new SQLException(e);
                }
            }

            @Override
            public void disconnect() {}
        };
    }

    /// An application may choose any of the addresses. An error from a server takes precedence over a failure to
    /// connect, because it may show that the server is read-only.
    private void writeToEach(List<String> addresses, String sql) throws SQLException {
        List<SQLException> failures = new ArrayList<>();
        for (String address : addresses) {
            try (SqlSession session =
                    setup.libpq(address + " tcp_user_timeout=3000 keepalives_idle=1 keepalives_interval=1")) {
                session.execute(sql);
            } catch (SQLException e) {
                failures.add(e.getSQLState() == null ? failures.size() : 0, e);
            }
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }
}
