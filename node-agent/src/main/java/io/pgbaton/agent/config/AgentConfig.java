package io.pgbaton.agent.config;

import io.pgbaton.agent.lease.LeaseRules;
import io.pgbaton.agent.tls.ClusterSecret;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.metric.MetricDialect;
import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.renewal.CertificateHosts;
import io.pgbaton.kafka.KafkaEndpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The agent's configuration, grouped by purpose. [AgentFile] loads it.
public record AgentConfig(
        Node node, Server server, Network network, Local local, Timing timing, Automation automation) {

    /// Returns one line, with a remedy, for each way in which this node is exposed. Only the warning about an old
    /// libpq can occur without `insecure`.
    public List<String> securityWarnings() {
        Stream<String> listening = Stream.of(local.http(), local.peers())
                .filter(address -> local.credentials().isEmpty() && !address.isLoopback())
                .limit(1)
                .map(address -> "This agent listens on " + address
                        + " without TLS or authentication: create credentials with `pgbaton node enrol`");
        Optional<String> password = ConninfoRules.cleartextPasswordWarning(
                node.login(), server.replication().passfile(), server.dataDirectory());
        return Stream.of(listening, network.kafka().warning(SettingsReader.KAFKA).stream(), password.stream())
                .flatMap(some -> some)
                .toList();
    }

    /// Returns the agent's database role, and the replication role if that is another one.
    public List<String> roles() {
        return Stream.of(node.conninfo().user(), server.replication().user())
                .distinct()
                .toList();
    }

    /// Returns a copy for a throwaway agent that listens on ephemeral ports and keeps its state in
    /// `stateDirectory`.
    public AgentConfig isolated(Path stateDirectory) {
        Listen ephemeral = new Listen("127.0.0.1", 0);
        Local isolated = new Local(
                stateDirectory,
                ephemeral,
                ephemeral,
                local.secret(),
                local.credentials(),
                local.insecure(),
                local.logging(),
                false,
                local.dialects(),
                Optional.empty());
        return new AgentConfig(node, server, network, isolated, timing, automation);
    }

    /// The identity of this node. `login` holds the settings for connecting to other nodes' servers. `upstream` is
    /// the standby to stream from, or empty for the primary. A `witness` has no server.
    public record Node(
            ClusterId cluster,
            NodeId id,
            String name,
            Conninfo conninfo,
            Conninfo login,
            Election election,
            Optional<NodeId> upstream,
            boolean witness,
            Map<String, String> labels,
            Map<String, String> tags) {

        /// Returns the connection string for another node's server at `address`.
        public Conninfo at(Conninfo address) {
            return login.at(address);
        }
    }

    public record Election(int priority, String location, boolean automatic, Validation validation) {}

    /// A shell command that must succeed before an election of this node or in a drill (empty for none), and its
    /// timeout.
    public record Validation(String command, Duration timeout) {}

    /// The local PostgreSQL server, how its programs are run, and the PgBouncer that this agent controls.
    ///
    /// @param patroniMembers the servers that Patroni managed, by name and in the order of their IDs
    public record Server(
            Path dataDirectory,
            Optional<Path> binaries,
            String ctlOptions,
            Replication replication,
            Optional<Pooler> pooler,
            Optional<ExternalSource> external,
            Map<String, Conninfo> patroniMembers) {}

    /// The source of a standby cluster, and the addresses of that cluster's servers in their order of succession.
    public record ExternalSource(
            Optional<Conninfo> primary, String slot, Optional<String> restoreCommand, List<Conninfo> nodes) {}

    /// A PgBouncer: its admin console, the `[databases]` file that the agent updates, and the names of the
    /// entries in it that follow the primary.
    public record Pooler(Conninfo console, Path databaseFile, List<String> databases) {}

    /// Replication settings. `user` is the replication role. `cloneAllowed` permits a new base backup when a rewind
    /// is impossible. `applyDelay` is PostgreSQL's `recovery_min_apply_delay`. `failoverSlots` are the name
    /// patterns of the logical slots that are copied to the standbys on PostgreSQL 16.
    public record Replication(
            String user,
            Optional<Path> passfile,
            boolean slots,
            boolean cloneAllowed,
            Optional<String> applyDelay,
            Cloning cloning,
            List<String> failoverSlots) {}

    /// Clone settings: extra `pg_basebackup` options, the tablespace mapping, and the backups to restore from
    /// instead.
    public record Cloning(
            String baseBackupOptions,
            Map<Path, Path> tablespaces,
            Optional<Backups> backups,
            Optional<CloneCommand> command) {

        public CloneOptions.Tool tool() {
            return command.isPresent()
                    ? CloneOptions.Tool.COMMAND
                    : backups.map(Backups::tool).orElse(CloneOptions.Tool.PG_BASEBACKUP);
        }
    }

    /// A shell command that fills a directory, and the `restore_command` with which that copy catches up.
    public record CloneCommand(String copy, Optional<String> restore) {}

    /// The cluster's backups. `name` is the pgBackRest stanza or the Barman server name. `file` is the tool's
    /// configuration file, or empty for its default.
    public record Backups(CloneOptions.Tool tool, String name, Optional<Path> file) {}

    /// The Kafka connection and the URLs that this agent advertises: one for clients, one for the agents of its
    /// cluster.
    public record Network(KafkaEndpoint kafka, String advertisedUrl, String advertisedPeerUrl) {}

    /// Host-local settings: the state directory, the client and peer listeners, the cluster secret, credentials and
    /// logging.
    ///
    /// @param insecure whether other hosts may connect without TLS and authentication
    /// @param guarded whether a guard supervises the agent
    /// @param dialects the other tools whose metric names are also exposed
    public record Local(
            Path stateDirectory,
            Listen http,
            Listen peers,
            ClusterSecret secret,
            Optional<LiveCredentials> credentials,
            boolean insecure,
            Logging logging,
            boolean guarded,
            Set<MetricDialect> dialects,
            Optional<Health> health) {}

    /// An additional listener for load balancers.
    public record Health(Listen address, boolean tls) {}

    /// A listen address, in URL form, and a port.
    public record Listen(String host, int port) {

        /// Whether only this host can connect.
        public boolean isLoopback() {
            return CertificateHosts.isLoopback(host);
        }

        /// Whether this is the wildcard address, which cannot be advertised to other hosts.
        boolean isAny() {
            return host.equals("0.0.0.0") || host.equals("[::]");
        }

        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    public record Logging(String level, Optional<Path> file) {}

    /// Timing settings.
    ///
    /// @param drift the maximum rate difference between two monotonic clocks (0.01 is one percent); this node's
    ///   grants bind it that much longer (rule L2)
    /// @param hang how long a query may go without a response
    /// @param write how long a commit may take to be written
    public record Timing(
            Duration heartbeat, Duration lease, double drift, Duration hang, Duration write, Timeouts timeouts) {
        public LeaseRules leaseRules() {
            return LeaseRules.of(lease, heartbeat, drift);
        }
    }

    /// What this host lets pgbaton run.
    ///
    /// @param allowedParameters the restricted PostgreSQL parameters that the control plane may set
    /// @param hook the shell command for role changes, or an empty string
    /// @param hookPrimaryName the hook's argument for the primary role
    /// @param allowedAuthMethods the restricted authentication methods that the control plane may use
    public record Automation(
            Set<String> allowedParameters,
            String hook,
            Duration hookTimeout,
            boolean hookRepeats,
            String hookPrimaryName,
            Set<String> allowedAuthMethods,
            Validation drillCheck,
            Validation prePromote) {

        /// The methods of `pg_hba.conf` that do not need the role's password or that expose it, and user name maps.
        public static final List<String> RESTRICTED_AUTH_METHODS = List.of(
                "bsd", "cert", "gss", "ident", "ldap", "map", "oauth", "pam", "password", "radius", "sspi", "trust");
    }

    /// The timeout of each kind of move.
    public record Timeouts(Duration promote, Duration follow, Duration rejoin, Duration shutdown) {}

    /// A configuration and its warnings, one line each.
    public record Loaded(AgentConfig config, List<String> warnings) {}
}
