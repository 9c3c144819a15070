package io.pgbaton.agent.postgres;

import io.pgbaton.agent.config.ManagedSettings;
import io.pgbaton.contracts.id.PostgresVersion;
import io.pgbaton.contracts.id.PostgresVersion.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Pure rules that decide which settings are overridden, and with which values.
public final class SettingOverrideRules {

    public static final String RESTORE = "restore_command";
    private static final String DELAY = "recovery_min_apply_delay";
    private static final String TRIGGER = "promote_trigger_file";
    private static final String TIMELINE = "recovery_target_timeline";

    /// Prefix for `restore_command`, so that timeline history files come only from the upstream. PostgreSQL falls
    /// back to `pg_wal` for files that the archive does not supply.
    private static final String SKIP_HISTORY_FILES = "case %f in *.history) exit 1;; esac; ";

    /// Prefix for a filtered copy of the command in `postgresql.conf`. The shell ignores the marker.
    private static final String COPY = SKIP_HISTORY_FILES + ": from postgresql.conf; ";

    private SettingOverrideRules() {}

    /// The facts that the rules depend on.
    ///
    /// @param major the PostgreSQL major version
    /// @param undelayed whether this node can be promoted and agent.conf sets no apply delay
    /// @param archive whether the agent configured fetching from the archive, or the clone has not been started yet
    public record Context(int major, boolean undelayed, boolean archive) {}

    /// Returns a `restore_command` without the agent's filter for history files.
    public static String unfiltered(String restoreCommand) {
        String prefix = isCopy(restoreCommand) ? COPY : SKIP_HISTORY_FILES;
        return restoreCommand.startsWith(prefix) ? restoreCommand.substring(prefix.length()) : restoreCommand;
    }

    static boolean isCopy(String restoreCommand) {
        return restoreCommand.startsWith(COPY);
    }

    /// Returns the override for a `restore_command` in `postgresql.conf`, marked so that it can follow later edits.
    static Optional<SettingOverride> copyOf(String restoreCommand) {
        return overrideFor(RESTORE, restoreCommand)
                .map(filtered -> new SettingOverride(
                        RESTORE, restoreCommand, COPY + unfiltered(filtered.set()), filtered.reason()));
    }

    /// Returns the names of the settings to check.
    public static List<String> names(Context context) {
        List<String> names = new ArrayList<>(ManagedSettings.RECOVERY_TARGETS);
        names.add(TIMELINE);
        names.add("hot_standby");
        if (context.undelayed()) {
            names.add(DELAY);
        }
        if (!context.archive()) {
            names.add(RESTORE);
        }
        if (!new PostgresVersion(context.major()).has(Feature.NO_PROMOTE_TRIGGER_FILE)) {
            names.add(TRIGGER);
        }
        return List.copyOf(names);
    }

    /// Returns the overrides. `found` returns the value of a setting, or an empty string if it is not set.
    public static List<SettingOverride> of(Context context, UnaryOperator<String> found) {
        return names(context).stream()
                .flatMap(name -> overrideFor(name, found.apply(name)).stream())
                .toList();
    }

    /// Returns the settings that are always set to empty, so that a later edit followed by a manual start has no
    /// effect.
    public static Stream<String> alwaysEmpty() {
        return ManagedSettings.RECOVERY_TARGETS.stream();
    }

    private static Optional<SettingOverride> overrideFor(String name, String found) {
        String value = found.strip();
        if (value.isEmpty()) {
            return Optional.empty();
        }
        return switch (name) {
            case "hot_standby" ->
                isOff(value)
                        ? override(name, found, "on", "the agent must be able to query a standby")
                        : Optional.empty();
            case TIMELINE ->
                value.equals("latest")
                        ? Optional.empty()
                        : override(name, found, "latest", "a standby must follow the timeline of the next primary");
            case DELAY ->
                isZero(value)
                        ? Optional.empty()
                        : override(
                                name,
                                found,
                                "0",
                                "this node can be promoted and would have to replay all delayed WAL first; to delay a"
                                        + " standby, configure the delay in agent.conf and set priority = 0");
            case RESTORE ->
                value.startsWith(SKIP_HISTORY_FILES.strip())
                        ? Optional.empty()
                        : override(
                                name,
                                found,
                                SKIP_HISTORY_FILES + value,
                                "the server would otherwise follow the newest timeline in the archive, whichever server created"
                                        + " it; WAL segments are still restored");
            case TRIGGER -> override(name, found, "", "only the agent may promote the server");
            default ->
                override(
                        name,
                        found,
                        "",
                        "the agent always starts the server as a standby, so replay would stop at this target, either"
                                + " before the latest commits or permanently");
        };
    }

    private static Optional<SettingOverride> override(String name, String found, String set, String reason) {
        return Optional.of(new SettingOverride(name, found, set, reason));
    }

    private static boolean isOff(String value) {
        String word = value.toLowerCase(Locale.ROOT);
        return word.equals("0") || "false".startsWith(word) || "no".startsWith(word) || word.matches("off?");
    }

    /// With or without a unit.
    private static boolean isZero(String value) {
        return value.chars().filter(Character::isDigit).allMatch(c -> c == '0');
    }
}
