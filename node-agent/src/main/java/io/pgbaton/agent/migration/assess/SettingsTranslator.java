package io.pgbaton.agent.migration.assess;

import io.pgbaton.agent.postgres.ShellWords;
import io.pgbaton.contracts.adopt.Survey;
import io.pgbaton.contracts.adopt.Survey.Setting;
import io.pgbaton.contracts.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Derives the agent.conf settings from repmgr.conf, the node's row in `repmgr.nodes` and the server's startup
/// options.
public final class SettingsTranslator {

    private static final String FILE = "repmgr.conf";
    private static final String NEEDS_SERVER = "a pgbaton witness has no server";

    /// Settings with the same name and meaning in repmgr and pgbaton.
    private static final List<String> UNCHANGED = List.of(
            "node_id",
            "node_name",
            "data_directory",
            "replication_user",
            "passfile",
            "use_replication_slots",
            "pg_basebackup_options",
            "priority",
            "location",
            "failover_validation_command",
            "promote_check_timeout",
            "standby_follow_timeout",
            "node_rejoin_timeout",
            "shutdown_check_timeout",
            "replication_lag_warning",
            "replication_lag_critical",
            "archive_ready_warning",
            "archive_ready_critical",
            "log_level");

    private static final Set<String> WITNESS_SETTINGS = Set.of("node_id", "node_name", "location", "log_level");

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:=,@%+-]+");

    private final AdoptionFacts facts;
    private final List<Setting> translated = new ArrayList<>();
    private final Set<String> used = new TreeSet<>(List.of("conninfo", "failover", "pg_bindir", "pg_ctl_options"));

    private SettingsTranslator(AdoptionFacts facts) {
        this.facts = facts;
    }

    public static Survey.Translation of(AdoptionFacts facts) {
        return new SettingsTranslator(facts).translation();
    }

    static boolean isYes(String value) {
        return value.toLowerCase(Locale.ROOT).matches("true|on|yes|1|t|y");
    }

    /// Returns the standby that a node streams from, or empty if it streams from the primary or not at all.
    static Optional<NodeId> cascade(Survey.Registered self, List<AdoptionFacts.Node> nodes) {
        return Optional.ofNullable(self.upstream())
                .filter(upstream -> self.type() == Survey.Kind.STANDBY)
                .filter(upstream -> nodes.stream()
                        .map(AdoptionFacts.Node::registered)
                        .anyMatch(node -> node.id().equals(upstream) && node.type() == Survey.Kind.STANDBY));
    }

    private Survey.Translation translation() {
        boolean witness = facts.isWitness();
        UNCHANGED.stream()
                .filter(name -> !witness || WITNESS_SETTINGS.contains(name))
                .forEach(this::copy);
        if (witness) {
            add("witness", "on", "repmgr.nodes");
        } else {
            add("conninfo", facts.conf().conninfo().without("password").format(), FILE);
            // Always written, because repmgr defaults to manual and the agent to automatic.
            add("failover", facts.conf().get("failover").orElse("manual"), FILE);
            facts.self()
                    .flatMap(self -> cascade(self.registered(), facts.nodes()))
                    .ifPresent(upstream -> add("upstream_node_id", upstream.toString(), "repmgr.nodes"));
            programs();
        }
        return new Survey.Translation(translated, dropped());
    }

    private void copy(String name) {
        used.add(name);
        facts.conf().get(name).ifPresent(value -> add(name, value, FILE));
    }

    private void add(String name, String value, String from) {
        translated.add(new Setting(name, value, from));
    }

    private void programs() {
        String program = facts.server().startCommand().program();
        int end = program.lastIndexOf('/');
        facts.conf().get("pg_bindir").ifPresentOrElse(directory -> add("pg_bindir", directory, FILE), () -> {
            if (end > 0) {
                add("pg_bindir", program.substring(0, end), "the running server");
            }
        });
        String configured = facts.conf().get("pg_ctl_options").orElse("");
        // repmgr starts the server with these, so their -o options take precedence over the running server's.
        String started = configured.contains("-o ")
                ? ""
                : toPgCtlOptions(facts.server().startCommand().options());
        String combined = (configured + " " + started).strip();
        if (!combined.isEmpty()) {
            add("pg_ctl_options", combined, started.isEmpty() ? FILE : "the running server");
        }
    }

    private List<Setting> dropped() {
        boolean witness = facts.isWitness();
        return facts.conf().settings().keySet().stream()
                .filter(name -> !used.contains(name) || (witness && !WITNESS_SETTINGS.contains(name)))
                .map(name -> new Setting(name, "", needsServer(name) ? NEEDS_SERVER : DroppedSettingReason.of(name)))
                .toList();
    }

    private boolean needsServer(String name) {
        return facts.isWitness() && (used.contains(name) || UNCHANGED.contains(name));
    }

    /// Converts a server's startup options to `pg_ctl_options` for agent.conf. They may be the only place that
    /// specifies the port or, as on Debian, `config_file`.
    /// Returns an empty string if there are no options. Omits `-D`, which the agent supplies.
    public static String toPgCtlOptions(List<String> options) {
        List<String> words = new ArrayList<>();
        for (int i = 0; i < options.size(); i++) {
            String option = options.get(i);
            if (option.equals("-D")) {
                i++;
            } else if (!option.startsWith("-D")) {
                words.add(
                        PLAIN.matcher(option).matches()
                                ? option
                                : ShellWords.quoted(option).replaceAll("[\"\\\\]", "\\\\$0"));
            }
        }
        return words.isEmpty() ? "" : "-o \"" + String.join(" ", words) + "\"";
    }
}
