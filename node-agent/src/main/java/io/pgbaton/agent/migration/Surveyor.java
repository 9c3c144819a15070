package io.pgbaton.agent.migration;

import io.pgbaton.agent.config.AgentConfigException;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.config.RepmgrFile;
import io.pgbaton.agent.migration.assess.AdoptionAssessment;
import io.pgbaton.agent.migration.assess.AdoptionFacts;
import io.pgbaton.agent.migration.assess.SettingsTranslator;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.agent.postgres.ShellWords;
import io.pgbaton.contracts.adopt.Survey;
import io.pgbaton.contracts.id.NodeId;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Inspects the server named by a repmgr.conf and the servers of the other nodes. Every connection has a timeout.
public final class Surveyor {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final RepmgrFile conf;
    private final Sessions sessions;

    private Surveyor(RepmgrFile conf) {
        this.conf = conf;
        this.sessions = new Sessions(conf.get("passfile").map(Path::of));
    }

    /// Runs the survey. Throws a [AgentConfigException] if repmgr is not installed, and an [SQLException] if the
    /// server cannot be queried.
    public static Survey survey(RepmgrFile conf) throws SQLException {
        AdoptionFacts facts = new Surveyor(conf).facts();
        List<Survey.Registered> nodes =
                facts.nodes().stream().map(AdoptionFacts.Node::registered).toList();
        return new Survey(new NodeId(conf.nodeId()), nodes, AdoptionAssessment.of(facts), SettingsTranslator.of(facts));
    }

    private AdoptionFacts facts() throws SQLException {
        try (Connection local = sessions.openReader(conf.conninfo(), TIMEOUT)) {
            if (!RepmgrQuery.isInstalled(local)) {
                throw new AgentConfigException("The repmgr extension is not installed in database "
                        + conf.conninfo().database() + " on "
                        + conf.conninfo().host() + ". Check that " + conf.file()
                        + " is this node's repmgr.conf.");
            }
            List<AdoptionFacts.Node> nodes = currentNodes(RepmgrQuery.nodes(local));
            return new AdoptionFacts(conf, nodes, ServerQuery.run(local, startCommand(conf)), access(local));
        }
    }

    /// Prefers the registrations on the only writable server. The local copy can be outdated on a lagging standby,
    /// and on a witness whose repmgrd is stopped.
    private List<AdoptionFacts.Node> currentNodes(List<RepmgrQuery.Row> local) throws SQLException {
        Map<RepmgrQuery.Row, AdoptionFacts.Node> inspected = new HashMap<>();
        Function<RepmgrQuery.Row, AdoptionFacts.Node> node = row -> inspected.computeIfAbsent(row, this::inspect);
        List<RepmgrQuery.Row> writable = local.stream()
                .filter(row -> isWritable(node.apply(row).registered()))
                .toList();
        if (writable.size() != 1) {
            return local.stream().map(node).toList();
        }
        try (Connection primary = sessions.openReader(writable.getFirst().conninfo(), TIMEOUT)) {
            return RepmgrQuery.nodes(primary).stream().map(node).toList();
        }
    }

    private static boolean isWritable(Survey.Registered node) {
        return node.active()
                && node.hasServer()
                && node.found() != null
                && node.found().as() == Survey.Kind.PRIMARY;
    }

    private AdoptionFacts.Access access(Connection local) throws SQLException {
        PrivilegeQuery.Privileges privileges = PrivilegeQuery.run(local, conf.get("replication_user"));
        return new AdoptionFacts.Access(
                privileges.role(),
                privileges.superuser(),
                privileges.missing(),
                conf.conninfo().get("password").isPresent(),
                replicationProblem(),
                passfileProblem());
    }

    private AdoptionFacts.Node inspect(RepmgrQuery.Row row) {
        try (Connection remote = sessions.open(row.conninfo(), TIMEOUT)) {
            return row.node(RepmgrQuery.status(remote), null);
        } catch (SQLException e) {
            return row.node(null, oneLine(e));
        }
    }

    private @Nullable String replicationProblem() {
        Conninfo streaming = conf.get("replication_user")
                .map(user -> conf.conninfo().with("user", user))
                .orElse(conf.conninfo());
        try (Connection _ = sessions.openReplication(streaming, TIMEOUT)) {
            return null;
        } catch (SQLException e) {
            return oneLine(e);
        }
    }

    private @Nullable String passfileProblem() {
        try (Connection _ = sessions.open(conf.conninfo().without("password"), TIMEOUT)) {
            return null;
        } catch (SQLException e) {
            return oneLine(e);
        }
    }

    /// Returns the first line of the error without the driver's advice, because callers add their own.
    static String oneLine(SQLException e) {
        String line = String.valueOf(e.getMessage()).lines().findFirst().orElse("no reason given");
        int advice = line.indexOf(". Check that the hostname");
        return (advice < 0 ? line : line.substring(0, advice)).strip();
    }

    /// Reads the server's command line from `postmaster.opts` in the data directory named by repmgr.conf.
    static AdoptionFacts.StartCommand startCommand(RepmgrFile conf) {
        Path file = Path.of(conf.get("data_directory").orElseThrow()).resolve("postmaster.opts");
        try {
            List<String> words = ShellWords.split(Files.readString(file));
            return words.isEmpty()
                    ? unknownCommand(file + " is empty")
                    : new AdoptionFacts.StartCommand(words.getFirst(), words.subList(1, words.size()), null);
        } catch (NoSuchFileException e) {
            return unknownCommand(file + " does not exist");
        } catch (AccessDeniedException e) {
            return unknownCommand(file + " is not readable");
        } catch (IOException e) {
            return unknownCommand(file + ": " + e.getMessage());
        }
    }

    private static AdoptionFacts.StartCommand unknownCommand(String problem) {
        return new AdoptionFacts.StartCommand("", List.of(), problem);
    }
}
