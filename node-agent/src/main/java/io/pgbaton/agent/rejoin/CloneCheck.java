package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.decide.RepairPolicy;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.MoveResult;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.LocalPostgres;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.agent.report.Events;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.SystemId;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The checks before a clone. They prevent base backups that cannot produce a working standby.
record CloneCheck(ServerContext server, ClusterContext cluster, RejoinAttempts attempts) {

    private static final Logger LOG = LoggerFactory.getLogger(CloneCheck.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /// Returns why no base backup may start, after earlier ones have failed.
    Optional<String> backoff() {
        if (attempts.isStopped()) {
            return Optional.of(reportOnce(EventKind.STANDBY_CLONE, RepairPolicy.stopped(attempts.tried())));
        }
        return RepairPolicy.backoffMillis(attempts.tried(), attempts.millisSinceClone()) > 0
                ? Optional.of("waiting before the next base backup, after "
                        + attempts.tried().clones() + " failed" + attempts.lastFailure())
                : Optional.empty();
    }

    /// Fails a rejoin that only an operator can continue.
    MoveResult refuse(String reason) {
        return MoveResult.failed(attempts.isStopped() ? reportOnce(EventKind.NODE_REJOIN, reason) : reason);
    }

    /// The control loop reports only the first failures of a move, and cloning stops long after those.
    private String reportOnce(EventKind kind, String reason) {
        String message = reason + attempts.lastFailure();
        if (attempts.isNewlyStopped()) {
            LOG.error("Failed to clone this node: {}", message);
            cluster.events().emit(kind, Events.Content.failed("Failed to clone this node: " + message));
        }
        return message;
    }

    /// Returns why a copy of the source could not run in this cluster. `source` is a replication login.
    Optional<String> mismatch(Conninfo source) {
        try (Connection connection = Sessions.of(server.config()).openReplication(source, TIMEOUT);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("IDENTIFY_SYSTEM")) {
            row.next();
            SystemId found = new SystemId(row.getString("systemid"));
            SystemId expected = cluster.view().reign().systemId();
            if (expected != null && !expected.equals(found)) {
                return Optional.of("the server at " + source.host() + " port " + source.port()
                        + " has system identifier " + found + ", but the cluster has " + expected
                        + "; check the conninfo of that node");
            }
            return versionMismatch(connection.getMetaData().getDatabaseMajorVersion());
        } catch (SQLException e) {
            // The clone reports an unreachable source.
            return Optional.empty();
        }
    }

    /// Without `pg_bindir`, the programs are selected by the version of the copy.
    private Optional<String> versionMismatch(int source) {
        if (server.config().server().binaries().isEmpty()) {
            return Optional.empty();
        }
        int local = LocalPostgres.programs(server.config()).majorVersion();
        return local == 0 || local == source
                ? Optional.empty()
                : Optional.of("the source runs PostgreSQL " + source + ", but pg_bindir has PostgreSQL " + local
                        + "; correct pg_bindir and reload the agent");
    }
}
