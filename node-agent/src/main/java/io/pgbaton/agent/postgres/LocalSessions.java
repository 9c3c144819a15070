package io.pgbaton.agent.postgres;

import io.pgbaton.agent.config.Conninfo;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/// Connects to the local server, first at the address in `postmaster.pid`, which needs no DNS or certificate, and
/// then through `conninfo`. A connection is accepted only if its backend process belongs to the local server.
public final class LocalSessions {

    private final Conninfo conninfo;
    private final ServerProcesses processes;
    private final Sessions sessions;
    private final LoginBackoff backoff = new LoginBackoff();
    private volatile @Nullable ServerRoute lastWorking;

    public LocalSessions(Conninfo conninfo, ServerProcesses processes, Sessions sessions) {
        this.conninfo = conninfo;
        this.processes = processes;
        this.sessions = sessions;
    }

    /// Fails without an attempt while the [LoginBackoff] pauses.
    public Connection connect(Duration timeout) throws SQLException {
        long postmaster =
                processes.postmaster().map(DataDirectory.Postmaster::pid).orElse(0L);
        backoff.check(postmaster, System.nanoTime());
        try {
            Connection connection = tryRoutes(timeout);
            backoff.succeeded();
            return connection;
        } catch (SQLException e) {
            backoff.failed(postmaster, e, System.nanoTime());
            throw e;
        }
    }

    /// Tries the last working route first, then the others. If all fail, the exception lists each reason, except
    /// that a timeout of the server itself is thrown immediately.
    private Connection tryRoutes(Duration timeout) throws SQLException {
        List<Failure> failures = new ArrayList<>();
        for (ServerRoute route : routes()) {
            try {
                Connection connection = connectVia(route, timeout);
                lastWorking = route;
                return connection;
            } catch (SQLException e) {
                failures.add(new Failure(route, e));
                if (isFinal(route, e)) {
                    throw e;
                }
            }
        }
        throw combine(failures);
    }

    /// Opens a read-only session through `conninfo`, as other nodes connect.
    public Connection connectAsClient(Duration timeout) throws SQLException {
        resolve(conninfo.host(), timeout);
        return verified(sessions.openReader(conninfo, timeout), ServerRoute.of(conninfo));
    }

    private record Failure(ServerRoute route, SQLException error) {}

    private List<ServerRoute> routes() {
        List<ServerRoute> routes = new ArrayList<>();
        ServerRoute last = lastWorking;
        if (last != null && (!last.local() || local().filter(last::equals).isPresent())) {
            routes.add(last);
        }
        local().ifPresent(routes::add);
        routes.add(ServerRoute.of(conninfo));
        return routes.stream().distinct().toList();
    }

    private Optional<ServerRoute> local() {
        return processes.postmaster().flatMap(found -> ServerRoute.to(found, conninfo));
    }

    private Connection connectVia(ServerRoute route, Duration timeout) throws SQLException {
        if (!route.local()) {
            resolve(route.server().host(), timeout);
        }
        return verified(sessions.open(route.server(), timeout), route);
    }

    private Connection verified(Connection connection, ServerRoute route) throws SQLException {
        try {
            verify(connection, route);
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    private void verify(Connection connection, ServerRoute route) throws SQLException {
        int backend = connection.unwrap(PGConnection.class).getBackendPID();
        if (processes.contains(backend)) {
            return;
        }
        DataDirectory.Postmaster postmaster = processes
                .postmaster()
                .orElseThrow(() -> new SQLException("the server exited during the connection attempt", "08006"));
        throw new WrongServerException(route.describe()
                + " is a different server; according to postmaster.pid, the local server listens on port "
                + postmaster.port());
    }

    /// Whether another route cannot help, because the server itself failed or did not respond. Authentication
    /// failures depend on the route and are not final.
    private static boolean isFinal(ServerRoute route, SQLException e) {
        return switch (SessionFailure.of(e)) {
            case TIMED_OUT -> route.local();
            case UNREACHED -> false;
            case ANSWERED -> {
                String state = SessionFailure.sqlState(e);
                yield !(e instanceof WrongServerException)
                        && (state.startsWith("53") || state.startsWith("57") || state.startsWith("58"));
            }
        };
    }

    private static SQLException combine(List<Failure> failures) {
        SQLException cause = failures.stream()
                .map(Failure::error)
                .filter(error -> SessionFailure.of(error) == SessionFailure.ANSWERED)
                .reduce((_, later) -> later)
                .orElse(failures.getLast().error());
        String message = failures.stream()
                .map(one -> one.route().describe() + ": " + SessionFailure.describe(one.error()))
                .distinct()
                .reduce((first, next) -> first + "; " + next)
                .orElse("no route to the server");
        return new SQLException(message, SessionFailure.sqlState(cause), cause);
    }

    /// Resolves a host name with a timeout, which the resolver itself lacks.
    private static void resolve(String host, Duration timeout) throws SQLException {
        FutureTask<InetAddress> lookup = new FutureTask<>(() -> InetAddress.getByName(host));
        Thread.ofPlatform().daemon().name("resolve").start(lookup);
        try {
            lookup.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new SQLException("connection failed", "08001", new UnknownHostException(host));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted", "08001", e);
        }
    }

    /// Pings the postmaster over its Unix socket, or over TCP if there is none.
    public Ping.Result ping(Duration timeout) {
        Optional<DataDirectory.Postmaster> found = processes.postmaster();
        if (found.isEmpty()) {
            return Ping.Result.NOT_LISTENING;
        }
        List<String> startup = ServerRoute.of(conninfo).startup();
        Path socket =
                Path.of(found.get().socketDirectory(), ".s.PGSQL." + found.get().port());
        if (!found.get().socketDirectory().isEmpty() && Files.exists(socket)) {
            Ping.Result result = Ping.at(UnixDomainSocketAddress.of(socket), startup, timeout);
            if (result != Ping.Result.NOT_LISTENING) {
                return result;
            }
        }
        return local().map(route -> new InetSocketAddress(
                        route.server().host(), route.server().port()))
                .map(address -> Ping.at(address, startup, timeout))
                .orElse(Ping.Result.NOT_LISTENING);
    }
}
