package io.pgbaton.agent.fitness;

import io.pgbaton.agent.concurrent.SharedResult;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.MemberAddress;
import io.pgbaton.agent.postgres.SessionFailure;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.Defect.Impact;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;

/// Checks the agents' roles, and logs in to every server that this node may have to follow.
final class LoginChecks {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration NOTICE_PERIOD = Duration.ofDays(21);
    private static final String EXPIRY =
            "SELECT extract(epoch FROM greatest(rolvaliduntil, 'epoch'))::bigint FROM pg_catalog.pg_roles WHERE rolname = ? AND rolvaliduntil < 'infinity'";
    private static final String MISSING_PRIVILEGES = """
        SELECT f FROM unnest(ARRAY['pg_ls_dir(text, boolean, boolean)', 'pg_stat_file(text, boolean)',
               'pg_read_binary_file(text)', 'pg_read_binary_file(text, bigint, bigint, boolean)']) AS f
         WHERE NOT has_function_privilege(f, 'EXECUTE')
        """;

    private final ServerContext server;
    private final Sessions sessions;
    private final Map<NodeId, SharedResult<Optional<Defect>>> attempts = new HashMap<>();

    LoginChecks(ServerContext server) {
        this.server = server;
        this.sessions = Sessions.of(server.config());
    }

    /// An expired password is only a warning here, because the role may not log in with it. The logins show that.
    List<Defect> ofRoles(Connection connection, Instant now) throws SQLException {
        List<Defect> defects = new ArrayList<>();
        for (String role : server.config().roles()) {
            Jdbc.column(connection, EXPIRY, role).stream()
                    .map(seconds -> Instant.ofEpochSecond(Long.parseLong(seconds)))
                    .filter(end -> end.isBefore(now.plus(NOTICE_PERIOD)))
                    .forEach(end -> defects.add(Defect.of(
                            "password",
                            Impact.WARNING,
                            "depends on the role " + role + ", whose password "
                                    + (end.isBefore(now) ? "expired at " : "expires at ") + end,
                            "extend it on the primary with ALTER ROLE ... VALID UNTIL")));
        }
        Jdbc.column(connection, MISSING_PRIVILEGES)
                .forEach(function -> defects.add(Defect.of(
                        "privileges",
                        Impact.WARNING,
                        "could not be the source of a rewind, because the agent's role may not execute " + function,
                        "run `pgbaton primary register --create-roles`")));
        return defects;
    }

    /// The agent's open sessions outlast the loss of its access, until the server restarts.
    List<Defect> ofOwnServer() {
        try (Connection _ = server.postgres().connect(TIMEOUT)) {
            return List.of();
        } catch (SQLException e) {
            return SessionFailure.isLockedOut(e) || DatabaseChecks.mayLackLocale(e)
                    ? List.of(Defect.of(
                            "agent_login",
                            Impact.RESTART,
                            "rejects new sessions of its agent (" + ServerContext.oneLine(e) + ")",
                            "check the server log, pg_hba.conf, the role, its password and the passfile"))
                    : List.of(FailedCheck.of("own login", ServerContext.oneLine(e)));
        }
    }

    /// A standby with a fixed upstream does not follow a new primary directly.
    List<Defect> ofPeers(ClusterView view, boolean thorough) {
        NodeId self = server.config().node().id();
        NodeId upstream = view.member(self).map(ClusterView.Member::upstream).orElse(null);
        boolean cascaded = upstream != null && !view.isPrimary(upstream);
        Map<NodeId, Future<Optional<Defect>>> running = new TreeMap<>();
        view.members().stream()
                .filter(member -> !member.node().equals(self))
                .filter(member -> member.node().equals(upstream)
                        || (!cascaded && member.profile().election().priority() > 0))
                .forEach(member -> MemberAddress.of(member)
                        .map(server.config().node()::at)
                        .ifPresent(address -> running.put(
                                member.node(),
                                attempts.computeIfAbsent(member.node(), _ -> new SharedResult<>(Duration.ZERO))
                                        .submit(() -> logIn(address, thorough)))));
        long deadline = System.nanoTime() + TIMEOUT.multipliedBy(2).toNanos();
        List<Defect> defects = new ArrayList<>();
        running.forEach((node, attempt) -> {
            try {
                SharedResult.await(attempt, Duration.ofNanos(Math.max(0, deadline - System.nanoTime())))
                        .ifPresent(defect -> defects.add(defect.at(node)));
            } catch (TimeoutException _) {
                defects.add(failure("connections", "no response").asWarning().at(node));
            }
        });
        return defects;
    }

    /// A server that is starting, full or slow is not unfit for that.
    private Optional<Defect> logIn(Conninfo peer, boolean thorough) {
        String kind = "replication connections";
        try {
            sessions.openReplication(peer.with("user", server.replication().user()), TIMEOUT)
                    .close();
            kind = "the agent's connections";
            if (thorough) {
                sessions.open(peer, TIMEOUT).close();
            }
            return Optional.empty();
        } catch (SQLException e) {
            Defect defect = failure(kind, SessionFailure.describe(e));
            return SessionFailure.sqlState(e).matches("5[37].*")
                    ? Optional.empty()
                    : Optional.of(
                            SessionFailure.of(e) == SessionFailure.TIMED_OUT && isListening(peer)
                                    ? defect.asWarning()
                                    : defect);
        }
    }

    private static boolean isListening(Conninfo peer) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(peer.host(), peer.port()), (int) TIMEOUT.toMillis() / 2);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private Defect failure(String kind, String error) {
        String self = server.config().node().name();
        return Defect.of(
                "peer_login",
                Impact.DUTIES,
                "does not accept " + kind + " from " + self + " (" + error + ")",
                "check its pg_hba.conf, listen_addresses and firewall, and the passfile of " + self);
    }
}
