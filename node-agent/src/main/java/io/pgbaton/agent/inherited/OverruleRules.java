package io.pgbaton.agent.inherited;

import io.pgbaton.agent.config.ManagedSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Pure rules that decide which settings are overridden, and with which values.
public final class OverruleRules {

    private static final String RESTORE = "restore_command";
    private static final String DELAY = "recovery_min_apply_delay";
    private static final String TRIGGER = "promote_trigger_file";
    private static final String TIMELINE = "recovery_target_timeline";

    /// PostgreSQL 16 removed `promote_trigger_file` and does not start if an unknown setting is present.
    private static final int WITHOUT_TRIGGER = 16;

    /// Prefix for `restore_command`, so that timeline history files come only from the upstream. PostgreSQL falls
    /// back to `pg_wal` for files that the archive does not supply.
    private static final String NO_HISTORIES = "case %f in *.history) exit 1;; esac; ";

    private OverruleRules() {}

    /// The facts that the rules depend on.
    ///
    /// @param major the PostgreSQL major version
    /// @param undelayed whether this node can be promoted and agent.conf sets no apply delay
    /// @param archive whether the agent configured fetching from the archive, or the clone has not been started yet
    public record Heir(int major, boolean undelayed, boolean archive) {}

    /// Returns the names of the settings to check.
    public static List<String> names(Heir heir) {
        List<String> names = new ArrayList<>(ManagedSettings.TARGETS);
        names.add(TIMELINE);
        names.add("hot_standby");
        if (heir.undelayed()) {
            names.add(DELAY);
        }
        if (!heir.archive()) {
            names.add(RESTORE);
        }
        if (heir.major() < WITHOUT_TRIGGER) {
            names.add(TRIGGER);
        }
        return List.copyOf(names);
    }

    /// Returns the overrides. `found` returns the value of a setting, or an empty string if it is not set.
    public static List<OverruledSetting> of(Heir heir, UnaryOperator<String> found) {
        return names(heir).stream()
                .flatMap(name -> overruled(name, found.apply(name)).stream())
                .toList();
    }

    /// Returns the settings that are always set to empty, so that a later edit followed by a manual start has no
    /// effect.
    public static Stream<String> alwaysEmpty() {
        return ManagedSettings.TARGETS.stream();
    }

    private static Optional<OverruledSetting> overruled(String name, String found) {
        String value = found.strip();
        if (value.isEmpty()) {
            return Optional.empty();
        }
        return switch (name) {
            case "hot_standby" ->
                isOff(value)
                        ? over(name, found, "on", "the agent must be able to query a standby")
                        : Optional.empty();
            case TIMELINE ->
                value.equals("latest")
                        ? Optional.empty()
                        : over(name, found, "latest", "a standby must follow the timeline of the next primary");
            case DELAY ->
                isZero(value)
                        ? Optional.empty()
                        : over(
                                name,
                                found,
                                "0",
                                "this node can be promoted and would have to replay all delayed WAL first; to delay a"
                                        + " standby, configure the delay in agent.conf and set priority = 0");
            case RESTORE ->
                value.startsWith(NO_HISTORIES.strip())
                        ? Optional.empty()
                        : over(
                                name,
                                found,
                                NO_HISTORIES + value,
                                "the server would otherwise follow the newest timeline in the archive, whichever server created"
                                        + " it; WAL segments are still restored");
            case TRIGGER -> over(name, found, "", "only the agent may promote the server");
            default ->
                over(
                        name,
                        found,
                        "",
                        "the agent always starts the server as a standby, so replay would stop at this target, either"
                                + " before the latest commits or permanently");
        };
    }

    private static Optional<OverruledSetting> over(String name, String found, String set, String why) {
        return Optional.of(new OverruledSetting(name, found, set, why));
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
