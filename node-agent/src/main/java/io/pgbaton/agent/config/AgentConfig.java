package io.pgbaton.agent.config;

import io.pgbaton.agent.lease.LeaseRules;
import io.pgbaton.agent.tls.ClusterSecret;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.metric.MetricDialect;
import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.renewal.CertificateHosts;
import io.pgbaton.kafka.BusAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Everything the agent is told, grouped by what it is for. Read with [AgentFile].
public record AgentConfig(Node node, Server server, Bus bus, Local local, Timing timing) {

    /// How strangers get at this node, a line for each way with what to do. Only that of an old libpq is there
    /// without `insecure`.
    public List<String> dangers() {
        Stream<String> listening = Stream.of(local.http(), local.peers())
                .filter(place -> local.credentials().isEmpty() && !place.isLoopback())
                .limit(1)
                .map(place -> "this agent listens on " + place
                        + " without TLS and login: give it credentials (`pgbaton node enrol` makes them)");
        Optional<String> password =
                ConninfoRules.danger(node.login(), server.replication().passfile(), server.dataDirectory());
        return Stream.of(listening, bus.kafka().warning(SettingsReader.KAFKA).stream(), password.stream())
                .flatMap(some -> some)
                .toList();
    }

    /// The same for an agent that nobody hears of, whose state is kept in `folder`.
    public AgentConfig apart(Path folder) {
        Listen anywhere = new Listen("127.0.0.1", 0);
        Local apart = new Local(
                folder,
                anywhere,
                anywhere,
                local.secret(),
                local.credentials(),
                local.insecure(),
                local.logging(),
                false,
                local.dialects());
        return new AgentConfig(node, server, bus, apart, timing);
    }

    /// Who this node is. `login` is how it logs in at the others' servers. `upstream` is the standby it is to
    /// stream from; empty: the primary. A `witness` has no server.
    public record Node(
            ClusterId cluster,
            NodeId id,
            String name,
            Conninfo conninfo,
            Conninfo login,
            Election election,
            Optional<NodeId> upstream,
            boolean witness,
            Map<String, String> labels) {

        /// To another node's server, at `place`.
        public Conninfo at(Conninfo place) {
            return login.at(place);
        }
    }

    public record Election(int priority, String location, boolean automatic, Validation validation) {}

    /// A shell command that is asked before this node may be chosen, empty for none, and how long it may take.
    public record Validation(String command, Duration timeout) {}

    /// The PostgreSQL server beside the agent, how its programs are called, and the PgBouncer that this agent
    /// drives.
    public record Server(
            Path dataDirectory,
            Optional<Path> binaries,
            String ctlOptions,
            Replication replication,
            Optional<Pooler> pooler) {}

    /// A PgBouncer: its admin console, the file of its `[databases]` that the agent writes, and what stands in it.
    public record Pooler(Conninfo console, Path databaseFile, List<String> databases) {}

    /// How standbys are fed and refilled. `user` streams; `cloneAllowed` allows a new base backup when rewinding
    /// is impossible; `applyDelay` is PostgreSQL's `recovery_min_apply_delay`.
    public record Replication(
            String user,
            Optional<Path> passfile,
            boolean slots,
            boolean cloneAllowed,
            Optional<String> applyDelay,
            Cloning cloning) {}

    /// How another server is copied: further options of `pg_basebackup`, where tablespaces go, and the backups that
    /// are restored instead.
    public record Cloning(String baseBackupOptions, Map<Path, Path> tablespaces, Optional<Backups> backups) {}

    /// Backups of this cluster: `name` is pgBackRest's stanza, or the server as Barman knows it; `file` is the tool's
    /// configuration, empty for its own default.
    public record Backups(CloneOptions.Tool tool, String name, Optional<Path> file) {}

    /// How Kafka is reached, and where others reach this agent's HTTP: everybody, and the agents of its cluster.
    public record Bus(BusAddress kafka, String advertisedUrl, String advertisedPeerUrl) {}

    /// What stays on this host: the agent's own files, where it answers HTTP, to everybody and to the agents of its
    /// cluster, what signs requests between them and by which it proves who it is, its log, and whether a guard
    /// watches. `insecure`: other hosts may reach it without TLS and login. `dialects`: under whose names its
    /// metrics are shown, too.
    public record Local(
            Path stateDirectory,
            Listen http,
            Listen peers,
            ClusterSecret secret,
            Optional<LiveCredentials> credentials,
            boolean insecure,
            Logging logging,
            boolean guarded,
            Set<MetricDialect> dialects) {}

    /// An address of this host, as in a URL, and a port.
    public record Listen(String host, int port) {

        /// Only this host reaches it.
        public boolean isLoopback() {
            return CertificateHosts.isLoopback(host);
        }

        /// Every address of this host, and none that another host could use.
        boolean isAny() {
            return host.equals("0.0.0.0") || host.equals("[::]");
        }

        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    public record Logging(String level, Optional<Path> file) {}

    /// `hang` is how long a query may stay unanswered, `write` how long a commit may stay unwritten, `drift`
    /// how far two monotonic clocks may run apart (0.01 is one percent): a grant of this node's binds it so
    /// much longer (rule L2).
    public record Timing(
            Duration heartbeat, Duration lease, double drift, Duration hang, Duration write, Patience patience) {
        public LeaseRules leaseRules() {
            return LeaseRules.of(lease, heartbeat, drift);
        }
    }

    /// How long each move may take.
    public record Patience(Duration promote, Duration follow, Duration rejoin, Duration shutdown) {}

    /// A configuration and what was odd about it, one line each.
    public record Loaded(AgentConfig config, List<String> warnings) {}
}
