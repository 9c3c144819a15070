package io.pgbaton.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;

/// Accepts repmgr's argument order, and gives hints for repmgr options that pgbaton does not support.
final class RepmgrCompatibility {

    private static final String AGENT_CONF = "in the node's agent.conf, set ";
    private static final String NO_SERVER = "this command does not connect to PostgreSQL; omit the option";
    private static final String NO_FORCE = "this command cannot be forced; omit the option";
    private static final String BY_AGENT = "the agent updates these settings automatically";
    private static final String NO_SSH =
            "this option is internal to repmgr's SSH checks; use pgbaton cluster matrix to test connectivity";

    private static final Map<String, String> HINTS = Map.ofEntries(
            Map.entry("-F", NO_FORCE),
            Map.entry("--force", NO_FORCE),
            Map.entry("-S", NO_SERVER),
            Map.entry("--superuser", NO_SERVER),
            Map.entry("--log-to-file", "append >> FILE 2>&1 to the command"),
            Map.entry("--optformat", "use --json for machine-readable output"),
            Map.entry("--replication-user", AGENT_CONF + "replication_user"),
            Map.entry("--recovery-min-apply-delay", AGENT_CONF + "recovery_min_apply_delay"),
            Map.entry("--replication-conf-only", BY_AGENT),
            Map.entry("--recovery-conf-only", BY_AGENT),
            Map.entry("--upstream-conninfo", "use --upstream-node-id to choose the upstream node"),
            Map.entry(
                    "--no-upstream-connection",
                    "a standby must be able to connect to its upstream node; omit the option"),
            Map.entry(
                    "--data-directory-config",
                    "the agent always starts PostgreSQL from data_directory, so this check is unnecessary"),
            Map.entry("--db-connection", NO_SSH),
            Map.entry("--has-passfile", NO_SSH),
            Map.entry("--replication-config-owner", NO_SSH),
            Map.entry("--replication-connection", NO_SSH),
            Map.entry("--remote-node-id", NO_SSH),
            Map.entry("--is-shutdown-cleanly", "this option is internal to repmgr's switchover; omit it"),
            Map.entry("node control", "WAL receivers are stopped automatically during an election"),
            Map.entry("service start", "use pgbaton daemon start"),
            Map.entry("service stop", "use pgbaton daemon stop"));

    private RepmgrCompatibility() {}

    /// Returns a hint for `word`, a verb or option (with or without a value) that `command` does not support.
    static Optional<String> hintFor(CommandLine command, String word) {
        String option = word.startsWith("--") ? word.replaceFirst("=.*", "") : word;
        return Optional.ofNullable(HINTS.get(option))
                .or(() -> Optional.ofNullable(HINTS.get(command.getCommandName() + " " + word)));
    }

    /// Treats a trailing `-h` as `--help`. Anywhere else it names a host, as in repmgr.
    static String[] hostOrHelp(String... arguments) {
        String[] words = arguments.clone();
        if (words.length > 0 && words[words.length - 1].equals("-h")) {
            words[words.length - 1] = "--help";
        }
        return words;
    }

    /// Moves the object and verb to the front, because repmgr allows any option to precede them.
    static List<String> verbFirst(CommandLine root, String... arguments) {
        List<String> words = List.of(arguments);
        for (int i = 0; i + 1 < arguments.length; i++) {
            CommandLine object = root.getSubcommands().get(arguments[i]);
            if (object != null && object.getSubcommands().containsKey(arguments[i + 1])) {
                List<String> moved = new ArrayList<>(words.subList(i, arguments.length));
                moved.addAll(words.subList(0, i));
                return List.copyOf(moved);
            }
        }
        return words;
    }
}
