package io.pgbaton.agent.postgres.session;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.postgres.files.DataDirectory;
import io.pgbaton.agent.postgres.process.ServerProcesses;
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
    private volatile @Nullable ServerRoute good;

    public LocalSessions(Conninfo conninfo, ServerProcesses processes, Sessions sessions) {
        this.conninfo = conninfo;
        this.processes = processes;
        this.sessions = sessions;
    }

    /// Tries the last working route first, then the others. If all fail, the exception lists each reason, except
    /// that a timeout of the server itself is thrown immediately.
    public Connection connect(Duration deadline) throws SQLException {
        List<Refused> refused = new ArrayList<>();
        for (ServerRoute route : routes()) {
            try {
                Connection connection = over(route, deadline);
                good = route;
                return connection;
            } catch (SQLException e) {
                refused.add(new Refused(route, e));
                if (isFinal(route, e)) {
                    throw e;
                }
            }
        }
        throw together(refused);
    }

    /// Opens a read-only session through `conninfo`, as other nodes connect.
    public Connection connectAsOthers(Duration deadline) throws SQLException {
        resolve(conninfo.host(), deadline);
        return proven(sessions.openReader(conninfo, deadline), ServerRoute.of(conninfo));
    }

    private record Refused(ServerRoute route, SQLException why) {}

    private List<ServerRoute> routes() {
        List<ServerRoute> routes = new ArrayList<>();
        ServerRoute last = good;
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

    private Connection over(ServerRoute route, Duration deadline) throws SQLException {
        if (!route.local()) {
            resolve(route.server().host(), deadline);
        }
        return proven(sessions.open(route.server(), deadline), route);
    }

    private Connection proven(Connection connection, ServerRoute route) throws SQLException {
        try {
            prove(connection, route);
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    private void prove(Connection connection, ServerRoute route) throws SQLException {
        int backend = connection.unwrap(PGConnection.class).getBackendPID();
        if (processes.isOne(backend)) {
            return;
        }
        DataDirectory.Postmaster own = processes
                .postmaster()
                .orElseThrow(() -> new SQLException("the server exited during the connection attempt", "08006"));
        throw new NotThisServer(route.place() + " is a different server; according to postmaster.pid, the local server listens on port "
         + own.port());
    }

    /// Whether another route cannot help, because the server itself failed or did not respond. Authentication
    /// failures depend on the route and are not final.
    private static boolean isFinal(ServerRoute route, SQLException e) {
        return switch (SessionFailure.of(e)) {
            case TIMED_OUT -> route.local();
            case UNREACHED -> false;
            case ANSWERED -> {
                String state = SessionFailure.sqlState(e);
                yield !(e instanceof NotThisServer)
                        && (state.startsWith("53") || state.startsWith("57") || state.startsWith("58"));
            }
        };
    }

    private static SQLException together(List<Refused> refused) {
        SQLException cause = refused.stream()
                .map(Refused::why)
                .filter(why -> SessionFailure.of(why) == SessionFailure.ANSWERED)
                .reduce((_, later) -> later)
                .orElse(refused.getLast().why());
        String words = refused.stream()
                .map(one -> one.route().place() + ": " + SessionFailure.words(one.why()))
                .distinct()
                .reduce((first, next) -> first + "; " + next)
                .orElse("no route to the server");
        return new SQLException(words, SessionFailure.sqlState(cause), cause);
    }

    /// Resolves a host name with a timeout, which the resolver itself lacks.
    private static void resolve(String host, Duration deadline) throws SQLException {
        FutureTask<InetAddress> asked = new FutureTask<>(() -> InetAddress.getByName(host));
        Thread.ofPlatform().daemon().name("resolve").start(asked);
        try {
            asked.get(deadline.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new SQLException("connection failed", "08001", new UnknownHostException(host));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted", "08001", e);
        }
    }

    /// Pings the postmaster over its Unix socket, or over TCP if there is none.
    public Ping.Answer ping(Duration patience) {
        Optional<DataDirectory.Postmaster> found = processes.postmaster();
        if (found.isEmpty()) {
            return Ping.Answer.NOBODY;
        }
        List<String> startup = ServerRoute.of(conninfo).startup();
        Path socket =
                Path.of(found.get().socketDirectory(), ".s.PGSQL." + found.get().port());
        if (!found.get().socketDirectory().isEmpty() && Files.exists(socket)) {
            Ping.Answer answer = Ping.at(UnixDomainSocketAddress.of(socket), startup, patience);
            if (answer != Ping.Answer.NOBODY) {
                return answer;
            }
        }
        return local().map(route -> new InetSocketAddress(
                        route.server().host(), route.server().port()))
                .map(address -> Ping.at(address, startup, patience))
                .orElse(Ping.Answer.NOBODY);
    }
}
