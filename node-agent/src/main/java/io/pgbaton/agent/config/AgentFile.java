package io.pgbaton.agent.config;

import io.pgbaton.agent.lease.LeaseRules;
import io.pgbaton.contracts.conf.ConfFile;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.NodeName;
import io.pgbaton.contracts.metric.MetricDialect;
import io.pgbaton.contracts.operation.ParameterSyntax;
import io.pgbaton.contracts.text.Labels;
import io.pgbaton.contracts.text.NodeTags;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Parses an agent's configuration file into an [AgentConfig], or fails with a one-line error. Names, defaults and
/// meanings match repmgr's where it has the same setting, except that `failover` defaults to `automatic`.
public final class AgentFile {

    /// Valid settings that are not always read here. The guard or the CLI reads some, and others apply only
    /// together with another setting.
    private static final Set<String> ALSO_KNOWN = Set.of(
            "watchdog",
            "replication_lag_warning",
            "replication_lag_critical",
            "archive_ready_warning",
            "archive_ready_critical",
            "agent_service_start_command",
            "agent_service_stop_command",
            "data_directory",
            "pgbouncer_database_file",
            "pgbouncer_databases");

    private final SettingsReader settings;
    private final NetworkSettingsReader network;

    private AgentFile(SettingsReader settings) {
        this.settings = settings;
        this.network = new NetworkSettingsReader(settings);
    }

    public static AgentConfig.Loaded load(Path file) {
        List<ConfFile.Entry> entries;
        try {
            entries = ConfFile.read(file);
        } catch (IllegalArgumentException e) {
            throw new AgentConfigException(String.valueOf(e.getMessage()));
        }
        return load(SettingsReader.unambiguous(entries));
    }

    static AgentConfig.Loaded load(SettingsReader settings) {
        AgentFile parser = new AgentFile(settings);
        AgentConfig.Node node = parser.node();
        parser.network.requireMatchingCredentials(node);
        AgentConfig config = new AgentConfig(
                node,
                new ServerSettingsReader(parser.settings).server(node),
                parser.network.network(),
                parser.local(node),
                parser.timing(),
                parser.automation());
        List<String> warnings = new ArrayList<>(parser.settings.warnings(ALSO_KNOWN));
        warnings.addAll(parser.network.warnings(config));
        if (config.server().replication().applyDelay().isPresent()
                && node.election().automatic()
                && node.election().priority() > 0) {
            warnings.add(
                    "recovery_min_apply_delay is set but priority is not 0. If this node is promoted, it must first"
                            + " replay all delayed WAL. Set priority = 0.");
        }
        if (node.tags().containsKey(NodeTags.SYNC_PRIORITY)
                && new NodeTags(node.tags()).mayBeSynchronous() != (new NodeTags(node.tags()).syncPriority() > 0)) {
            warnings.add("The tags nosync and sync_priority contradict each other. nosync takes precedence.");
        }
        return new AgentConfig.Loaded(config, warnings);
    }

    private AgentConfig.Node node() {
        int id = settings.requiredNumber("node_id", 1);
        String name = settings.required("node_name", "the unique name of this node");
        NodeName.problem(name, id).ifPresent(expected -> {
            throw settings.invalid("node_name", expected);
        });
        AgentConfig.Election election = new AgentConfig.Election(
                settings.number("priority", 0, 100),
                settings.text("location", "default"),
                settings.oneOf("failover", "automatic", "automatic", "manual").equals("automatic"),
                validation());
        Conninfo local = conninfo();
        return new AgentConfig.Node(
                cluster(),
                new NodeId(id),
                name,
                local,
                network.peerLogin(local),
                election,
                upstream(id),
                isWitness(),
                labels(),
                tags());
    }

    private Map<String, String> tags() {
        try {
            return NodeTags.parse(settings.text("tags", ""));
        } catch (IllegalArgumentException e) {
            throw settings.invalid("tags", String.valueOf(e.getMessage()));
        }
    }

    private Map<String, String> labels() {
        try {
            return Labels.parse(settings.text("labels", ""));
        } catch (IllegalArgumentException e) {
            throw settings.invalid("labels", String.valueOf(e.getMessage()));
        }
    }

    private boolean isWitness() {
        return settings.bool("witness", false);
    }

    private Optional<NodeId> upstream(int local) {
        if (settings.text("upstream_node_id").isEmpty()) {
            return Optional.empty();
        }
        int upstream = settings.requiredNumber("upstream_node_id", 1);
        if (upstream == local) {
            throw settings.invalid("upstream_node_id", "expected the node_id of another node");
        }
        return Optional.of(new NodeId(upstream));
    }

    private AgentConfig.Validation validation() {
        return new AgentConfig.Validation(
                settings.text("failover_validation_command", ""),
                settings.duration(
                        "failover_validation_timeout",
                        Duration.ofSeconds(5),
                        Duration.ofMillis(100),
                        Duration.ofSeconds(60)));
    }

    private ClusterId cluster() {
        String name = settings.required("cluster", "the name of the replication cluster this node belongs to");
        try {
            ClusterId cluster = new ClusterId(name);
            if (!cluster.equals(ClusterId.FLEET)) {
                return cluster;
            }
        } catch (IllegalArgumentException e) {
            // Reported below, like the reserved name.
        }
        throw settings.invalid(
                "cluster",
                "expected 1 to 63 characters from a-z, 0-9, _ and -, starting with a letter or digit, other than "
                        + ClusterId.FLEET);
    }

    private Conninfo conninfo() {
        if (isWitness() && settings.text("conninfo").isEmpty()) {
            return new Conninfo(Map.of());
        }
        String text = settings.required(
                "conninfo", "the connection string that all nodes use for this server (host=... port=... user=...)");
        try {
            Conninfo conninfo = Conninfo.parse(text);
            Optional<String> problem =
                    isWitness() ? ConninfoRules.loginProblem(conninfo) : ConninfoRules.problem(conninfo);
            if (problem.isPresent()) {
                throw new AgentConfigException(settings.locationOf("conninfo") + "conninfo: " + problem.get());
            }
            return conninfo;
        } catch (IllegalArgumentException e) {
            // Do not show the value, which may contain a password.
        }
        throw new AgentConfigException(
                "conninfo: expected a libpq connection string (keyword=value pairs or a postgresql:// URI)");
    }

    private AgentConfig.Local local(AgentConfig.Node node) {
        Path state = Path.of(settings.text("state_directory", "/var/lib/pgbaton/" + node.cluster() + "-" + node.id()));
        AgentConfig.Logging logging = new AgentConfig.Logging(
                settings.oneOf(
                        "log_level", "INFO", "DEBUG", "INFO", "NOTICE", "WARNING", "ERROR", "ALERT", "CRIT", "EMERG"),
                settings.text("log_file").map(Path::of));
        return new AgentConfig.Local(
                state,
                network.http(),
                network.peers(),
                network.secret(),
                network.credentials(),
                network.insecure(),
                logging,
                settings.bool("guard", true) && !isWitness(),
                dialects(),
                network.health());
    }

    private Set<MetricDialect> dialects() {
        String text = settings.text("metrics_compatible", "");
        try {
            return MetricDialect.parse(text.isBlank() ? List.of() : List.of(text.split(",", -1)));
        } catch (IllegalArgumentException e) {
            throw settings.invalid("metrics_compatible", String.valueOf(e.getMessage()));
        }
    }

    private AgentConfig.Timing timing() {
        AgentConfig.Timeouts timeouts = new AgentConfig.Timeouts(
                timeout("promote_check_timeout", 60),
                timeout("standby_follow_timeout", 30),
                timeout("node_rejoin_timeout", 60),
                timeout("shutdown_check_timeout", 60));
        AgentConfig.Timing timing = new AgentConfig.Timing(
                settings.duration(
                        "heartbeat_interval", Duration.ofMillis(500), Duration.ofMillis(50), Duration.ofMinutes(1)),
                settings.duration("lease", Duration.ofSeconds(3), LeaseRules.MIN_LENGTH, Duration.ofMinutes(5)),
                settings.fraction("drift", LeaseRules.DRIFT, 0.5),
                settings.duration("hang_timeout", Duration.ofSeconds(2), Duration.ofMillis(500), Duration.ofMinutes(5)),
                settings.duration(
                        "write_timeout", Duration.ofSeconds(10), Duration.ofSeconds(1), Duration.ofMinutes(5)),
                timeouts);
        // The lease must survive two consecutive lost heartbeats.
        if (timing.heartbeat().multipliedBy(3).compareTo(timing.lease()) > 0) {
            throw settings.invalid("heartbeat_interval", "must be at most a third of lease");
        }
        return timing;
    }

    private AgentConfig.Automation automation() {
        return new AgentConfig.Automation(
                allowedParameters(),
                settings.text("role_change_command", ""),
                timeout("role_change_timeout", 30),
                settings.bool(
                        "role_change_repeat",
                        settings.text("role_change_command", "").contains("pgbaton-vip")),
                settings.oneOf("role_change_primary_name", "primary", "primary", "master"),
                allowedAuthMethods(),
                new AgentConfig.Validation(
                        settings.text("drill_check_command", ""),
                        settings.duration(
                                "drill_check_timeout",
                                Duration.ofSeconds(60),
                                Duration.ofSeconds(1),
                                Duration.ofMinutes(5))),
                new AgentConfig.Validation(
                        settings.text("pre_promote_command", ""), timeout("pre_promote_timeout", 20)));
    }

    private Set<String> allowedAuthMethods() {
        Set<String> methods = Stream.of(settings.text("allowed_auth_methods", "")
                        .toLowerCase(Locale.ROOT)
                        .split(",", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
        if (!AgentConfig.Automation.RESTRICTED_AUTH_METHODS.containsAll(methods)) {
            throw settings.invalid(
                    "allowed_auth_methods",
                    "expected a comma-separated list of "
                            + String.join(", ", AgentConfig.Automation.RESTRICTED_AUTH_METHODS));
        }
        return methods;
    }

    private Set<String> allowedParameters() {
        try {
            return Stream.of(settings.text("allowed_parameters", "").split(",", -1))
                    .map(String::strip)
                    .filter(name -> !name.isEmpty())
                    .map(ParameterSyntax::name)
                    .collect(Collectors.toUnmodifiableSet());
        } catch (IllegalArgumentException e) {
            throw settings.invalid("allowed_parameters", "expected a comma-separated list of parameter names");
        }
    }

    private Duration timeout(String name, int seconds) {
        return settings.duration(name, Duration.ofSeconds(seconds), Duration.ofSeconds(1), Duration.ofDays(1));
    }
}
