package io.pgbaton.agent.migration.assess;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.patroni.PatroniConfig;
import io.pgbaton.agent.postgres.ShellWords;
import io.pgbaton.contracts.adopt.Survey;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.text.NodeTags;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Derives agent.conf from Patroni's settings, and gives a verdict on each of them.
public final class PatroniTranslator {

    private static final List<String> TLS_KEYWORDS = List.of(
            "sslmode", "sslcert", "sslkey", "sslrootcert", "sslcrl", "sslnegotiation", "gssencmode", "channel_binding");

    private final PatroniConfig config;
    private final Running running;
    private final List<Survey.Setting> settings = new ArrayList<>();
    private final Map<String, Survey.Judged> verdicts = new HashMap<>();

    /// What only the running installation shows.
    ///
    /// @param members the servers' addresses, in the order of their node IDs
    /// @param options the server's options that differ between nodes
    /// @param version Patroni's major version
    public record Running(
            Path data, Map<String, Conninfo> members, Optional<String> binaries, List<String> options, int version) {}

    public PatroniTranslator(PatroniConfig config, Running running) {
        this.config = config;
        this.running = running;
        identity();
        server();
        tags();
        hooks();
        cloning();
    }

    public List<Survey.Setting> settings() {
        return List.copyOf(settings);
    }

    public List<Survey.Judged> verdicts() {
        return config.values().keySet().stream()
                .map(name -> config.get(name).isEmpty() && !name.startsWith("slots.")
                        ? new Survey.Judged(name, Survey.Verdict.UNNECESSARY, "has no value")
                        : verdicts.getOrDefault(name, PatroniVerdicts.of(name)))
                .toList();
    }

    public static String nodeName(PatroniConfig config) {
        return config.get("name").or(() -> config.get("postgresql.name")).orElse("");
    }

    public NodeId node() {
        return new NodeId(Math.max(1, idOf(nodeName(config))));
    }

    private int idOf(String member) {
        return List.copyOf(running.members().keySet()).indexOf(member) + 1;
    }

    /// Returns the agent's connection to the local server, without a password. An explicit `sslmode` keeps the agent
    /// from expecting the fleet's certificates on the servers.
    public static Conninfo conninfo(PatroniConfig config) {
        PatroniConfig login = config.section("postgresql.authentication.superuser");
        Conninfo conninfo = config.get("postgresql.connect_address")
                .or(() -> config.get("postgresql.listen"))
                .flatMap(Conninfo::ofEndpoint)
                .orElse(new Conninfo(Map.of()))
                .with("user", login.get("username").orElse("postgres"))
                .with("dbname", config.get("postgresql.database").orElse("postgres"))
                .with("sslmode", "prefer");
        for (String keyword : TLS_KEYWORDS) {
            if (login.get(keyword).isPresent()) {
                conninfo = conninfo.with(keyword, login.get(keyword).orElseThrow());
            }
        }
        return conninfo;
    }

    private void identity() {
        add("node_id", node().toString(), "position in patroni_members");
        add("node_name", nodeName(config), "name");
        add("conninfo", conninfo(config).format(), "postgresql.connect_address");
        add(
                "patroni_members",
                running.members().entrySet().stream()
                        .map(member -> member.getKey() + "=" + member.getValue().endpoint())
                        .collect(Collectors.joining(", ")),
                "patronictl list");
        map(
                "restapi.listen",
                "health_listen",
                address -> address.startsWith(":") && address.lastIndexOf(':') == 0 ? "*" + address : address);
        map("restapi.certfile", "health_tls", _ -> "on");
        add("metrics_compatible", "patroni", "for existing dashboards");
    }

    private void server() {
        map("postgresql.data_dir", "data_directory", _ -> running.data().toString());
        map("postgresql.bin_dir", "pg_bindir", value -> value);
        running.binaries()
                .filter(_ -> config.get("postgresql.bin_dir").isEmpty())
                .ifPresent(directory -> add("pg_bindir", directory, "the running server"));
        add("pg_ctl_options", SettingsTranslator.toPgCtlOptions(running.options()), "the running server");
        map("postgresql.authentication.replication.username", "replication_user", value -> value);
        PatroniPolicy policy = new PatroniPolicy(config, running.members().keySet());
        add("use_replication_slots", Boolean.toString(policy.usesSlots()), "postgresql.use_slots");
        add("failover_slots", String.join(", ", policy.slots(true)), "slots");
        List<String> removals = List.of(
                "postgresql.remove_data_directory_on_rewind_failure",
                "postgresql.remove_data_directory_on_diverged_timelines");
        add(
                "rejoin_by_clone",
                Boolean.toString(removals.stream().anyMatch(name -> config.isOn(name, false))),
                removals.getFirst());
        judge(removals.getLast(), Survey.Verdict.MAPPED, "rejoin_by_clone");
        List<String> timeouts = List.of("primary_stop_timeout", "master_stop_timeout", "postgresql.pg_ctl_timeout");
        timeouts.forEach(name -> judge(name, Survey.Verdict.MAPPED, "shutdown_check_timeout"));
        timeouts.stream()
                .filter(name -> config.number(name, 0) > 0)
                .findFirst()
                .ifPresent(name -> map(name, "shutdown_check_timeout", value -> value));
        map("postgresql.recovery_conf.recovery_min_apply_delay", "recovery_min_apply_delay", value -> value);
        if (config.get("watchdog.mode")
                .filter(mode -> mode.matches("(?i)required?"))
                .isPresent()) {
            add("watchdog", config.get("watchdog.device").orElse("/dev/watchdog"), "watchdog.device");
            judge("watchdog.mode", Survey.Verdict.MAPPED, "watchdog");
            judge(
                    "watchdog.safety_margin",
                    Survey.Verdict.UNSUPPORTED,
                    "set the device's timeout below the lease in its driver");
        }
    }

    private void tags() {
        long priority = Math.clamp(
                config.number("tags.failover_priority", 1),
                config.get("tags.nofailover").isPresent() ? 1 : 0,
                1_000_000);
        add(
                "priority",
                Long.toString(config.isOn("tags.nofailover", false) ? 0 : 100 * priority),
                "tags.failover_priority");
        config.get("tags.replicatefrom").ifPresent(upstream -> {
            if (idOf(upstream) > 0 && !upstream.equals(nodeName(config))) {
                map("tags.replicatefrom", "upstream_node_id", name -> Integer.toString(idOf(name)));
            } else {
                judge("tags.replicatefrom", Survey.Verdict.UNNECESSARY, "names no other member");
            }
        });
        Map<String, String> tags = new TreeMap<>();
        config.section("tags").values().forEach((name, value) -> {
            if (name.matches("clonefrom|nostream") && !config.isOn("tags." + name, false)) {
                judge("tags." + name, Survey.Verdict.UNNECESSARY, "is not enabled");
            } else if (!name.matches("nofailover|failover_priority|replicatefrom|clonefrom")) {
                try {
                    tags.putAll(NodeTags.validated(Map.of(name, value)));
                    judge("tags." + name, Survey.Verdict.MAPPED, "tags");
                } catch (IllegalArgumentException e) {
                    judge("tags." + name, Survey.Verdict.UNSUPPORTED, String.valueOf(e.getMessage()));
                }
            }
        });
        add("tags", new NodeTags(tags).format(), "tags");
    }

    /// The agent appends the action, the role and its own cluster name, but a callback expects the scope.
    private void hooks() {
        StringBuilder cases = new StringBuilder();
        for (String action : List.of("on_start", "on_stop", "on_role_change")) {
            String name = "postgresql.callbacks." + action;
            config.get(name)
                    .ifPresent(command -> cases.append(action + ") " + shell(command) + " \"$1\" \"$2\" "
                            + word(config.get("scope").orElse("")) + ";; "));
            judge(name, Survey.Verdict.MAPPED, "role_change_command");
        }
        if (!cases.isEmpty()) {
            add(
                    "role_change_command",
                    "callback() { case $1 in " + cases + "esac; }; callback",
                    "postgresql.callbacks");
            add("role_change_primary_name", running.version() < 4 ? "master" : "primary", "Patroni's version");
        }
        map("postgresql.pre_promote", "pre_promote_command", PatroniTranslator::shell);
    }

    private void cloning() {
        String backup = "postgresql.basebackup";
        add(
                "pg_basebackup_options",
                Stream.concat(
                                config.get(backup).orElse("").lines(),
                                config.section(backup).values().entrySet().stream()
                                        .map(Object::toString))
                        .map(option -> word("--" + option.replaceFirst("=$", "")))
                        .collect(Collectors.joining(" ")),
                backup);
        judgeSection(backup, Survey.Verdict.MAPPED, "pg_basebackup_options");
        String list = config.get("postgresql.create_replica_methods").isPresent()
                ? "postgresql.create_replica_methods"
                : "postgresql.create_replica_method";
        judge(list, Survey.Verdict.MAPPED, "the first method is used, with pg_basebackup as the fallback");
        config.get(list)
                .flatMap(methods -> methods.lines().findFirst())
                .filter(method -> !method.equals("basebackup"))
                .ifPresent(method -> {
                    String section = "postgresql." + method;
                    if (config.get(section + ".command")
                            .filter(command -> command.endsWith("/pg_clonecluster_patroni"))
                            .isPresent()) {
                        judgeSection(section, Survey.Verdict.UNNECESSARY, "the agent runs pg_basebackup");
                    } else {
                        cloneMethod(section, config.get(section + ".command").orElse(method))
                                .ifPresentOrElse(
                                        setting -> judgeSection(section, Survey.Verdict.MAPPED, setting),
                                        () -> judgeSection(
                                                section,
                                                Survey.Verdict.UNSUPPORTED,
                                                "set clone_command to a command that fills $PGBATON_CLONE_DIRECTORY"));
                    }
                });
    }

    /// Only a command that is known to write nowhere else can fill the agent's staging directory.
    private Optional<String> cloneMethod(String section, String command) {
        if (command.matches("(?s)(\\S*/)?pgbackrest\\s.*")
                && option(command, "stanza").isPresent()) {
            add("pgbackrest_stanza", option(command, "stanza").orElseThrow(), section);
            add("pgbackrest_config", option(command, "config").orElse(""), section);
            return Optional.of("pgbackrest_stanza");
        }
        String target = " backup-fetch " + word(running.data().toString()) + " ";
        if (!shell(command).contains(target) || shell(command).contains("'")) {
            return Optional.empty();
        }
        add("clone_command", shell(command).replace(target, " backup-fetch \"$PGBATON_CLONE_DIRECTORY\" "), section);
        add(
                "clone_restore_command",
                shell(command).substring(0, shell(command).indexOf(target)) + " wal-fetch %f %p",
                section);
        return Optional.of("clone_command");
    }

    private static Optional<String> option(String command, String name) {
        return Pattern.compile("--" + name + "[= ]([\\w./-]+)")
                .matcher(command)
                .results()
                .map(match -> match.group(1))
                .findFirst();
    }

    /// Patroni splits a command into words, but does not pass it to a shell.
    private static String shell(String command) {
        return ShellWords.split(command).stream().map(PatroniTranslator::word).collect(Collectors.joining(" "));
    }

    private static String word(String text) {
        return text.matches("[\\w./:=,@+-]+") ? text : ShellWords.quoted(text);
    }

    private void map(String from, String to, UnaryOperator<String> conversion) {
        config.get(from).ifPresent(value -> add(to, conversion.apply(value), from));
    }

    private void add(String name, String value, String from) {
        if (!value.isEmpty()) {
            settings.add(new Survey.Setting(name, value, from));
            judge(from, Survey.Verdict.MAPPED, name);
        }
    }

    private void judgeSection(String section, Survey.Verdict verdict, String note) {
        config.section(section).values().keySet().forEach(name -> judge(section + "." + name, verdict, note));
    }

    private void judge(String name, Survey.Verdict verdict, String note) {
        verdicts.put(name, new Survey.Judged(name, verdict, note));
    }
}
