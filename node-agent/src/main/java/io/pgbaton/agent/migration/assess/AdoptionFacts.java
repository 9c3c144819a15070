package io.pgbaton.agent.migration.assess;

import io.pgbaton.agent.config.RepmgrFile;
import io.pgbaton.agent.decide.LogicalSlot;
import io.pgbaton.contracts.adopt.Survey;
import io.pgbaton.contracts.id.PostgresVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The facts collected about one repmgr node. `server` is the server that its repmgr.conf connects to.
public record AdoptionFacts(RepmgrFile conf, List<Node> nodes, Server server, Access access) {

    public AdoptionFacts {
        nodes = List.copyOf(nodes);
    }

    /// A row of `repmgr.nodes`. `conninfo` has no password. `problem` is why the server could not be queried, or
    /// null.
    public record Node(
            Survey.Registered registered,
            String location,
            int priority,
            String conninfo,
            @Nullable String problem) {}

    /// The server that repmgr manages. `version` is `server_version_num`. `settings` are the rows of `pg_settings`
    /// that the role can see.
    public record Server(
            int version,
            boolean standby,
            Map<String, String> settings,
            Streaming streaming,
            StartCommand startCommand,
            Unreplicated unreplicated) {

        public Server {
            settings = Map.copyOf(settings);
        }

        PostgresVersion majorVersion() {
            return PostgresVersion.ofNumber(version);
        }

        String setting(String name) {
            return settings.getOrDefault(name, "");
        }

        long number(String name) {
            String value = setting(name);
            return value.isEmpty() ? 0 : Long.parseLong(value);
        }

        boolean isOff(String name) {
            return setting(name).equals("off");
        }
    }

    /// Whether the server receives WAL as a standby, and how many WAL senders are in use.
    public record Streaming(boolean receives, long senders) {}

    /// What a server has that is not in its WAL: unlogged tables, indexes and sequences, and logical slots.
    public record Unreplicated(long unloggedRelations, List<LogicalSlot> logicalSlots) {

        public Unreplicated {
            logicalSlots = List.copyOf(logicalSlots);
        }
    }

    /// The program and options that started the server, from `postmaster.opts`. `problem` is why that file could
    /// not be read, or null.
    public record StartCommand(
            String program, List<String> options, @Nullable String problem) {

        public StartCommand {
            options = List.copyOf(options);
        }
    }

    /// The privileges and connectivity of the role in `conninfo`. `replicationProblem` is why a replication
    /// connection failed, and `passfileProblem` is why a connection without the inline password failed. Each is
    /// null on success.
    public record Access(
            String role,
            boolean superuser,
            Set<RequiredPrivilege> missing,
            boolean hasInlinePassword,
            @Nullable String replicationProblem,
            @Nullable String passfileProblem) {

        public Access {
            missing = Set.copyOf(missing);
        }
    }

    Optional<Node> self() {
        return nodes.stream()
                .filter(node -> node.registered().id().value() == conf.nodeId())
                .findFirst();
    }

    boolean usesSlots() {
        return conf.get("use_replication_slots")
                .filter(SettingsTranslator::isYes)
                .isPresent();
    }

    boolean isWitness() {
        return self().filter(node -> !node.registered().hasServer()).isPresent();
    }

    /// Returns the number of active servers in the cluster, including this one.
    long servers() {
        return nodes.stream()
                .filter(node -> node.registered().active() && node.registered().hasServer())
                .count();
    }
}
