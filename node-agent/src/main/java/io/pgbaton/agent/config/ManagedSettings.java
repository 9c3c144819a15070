package io.pgbaton.agent.config;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// The PostgreSQL settings that the agent controls, or that a managed server must not have.
public final class ManagedSettings {

    /// Recovery stops at these targets. A managed server always starts as a standby (rule L5), so none of them may
    /// be set.
    public static final List<String> RECOVERY_TARGETS = List.of(
            "recovery_target",
            "recovery_target_lsn",
            "recovery_target_name",
            "recovery_target_time",
            "recovery_target_xid");

    private static final List<String> OTHERS = List.of(
            "hot_standby",
            "primary_conninfo",
            "primary_slot_name",
            "promote_trigger_file",
            "recovery_target_action",
            "recovery_target_inclusive",
            "recovery_target_timeline",
            "restart_after_crash",
            "synchronous_standby_names");

    private ManagedSettings() {}

    public static boolean contains(String name) {
        return RECOVERY_TARGETS.contains(name) || OTHERS.contains(name);
    }

    /// Whether the server's command-line options set `name`.
    public static boolean isInOptions(String options, String name) {
        return Pattern.compile(
                        "(-c\\s*|--)['\"]?" + Pattern.quote(name).replace("_", "\\E[_-]\\Q") + "\\s*=",
                        Pattern.CASE_INSENSITIVE)
                .matcher(options)
                .find();
    }

    /// Returns a managed setting found in the server's command-line options, which override all configuration
    /// files.
    static Optional<String> findInOptions(String options) {
        String text = options.toLowerCase(Locale.ROOT).replace('-', '_');
        return java.util.stream.Stream.concat(RECOVERY_TARGETS.stream(), OTHERS.stream())
                .filter(name -> isSet(text, name))
                .findFirst();
    }

    /// Matches `-c name=` and `--name=`, where the name may use `-` instead of `_`.
    private static boolean isSet(String text, String name) {
        int at = text.indexOf(name);
        while (at >= 0) {
            int end = at + name.length();
            boolean wordStart = at == 0 || !Character.isLetterOrDigit(text.charAt(at - 1));
            int next = end;
            while (next < text.length() && text.charAt(next) == ' ') {
                next++;
            }
            if (wordStart && next < text.length() && text.charAt(next) == '=') {
                return true;
            }
            at = text.indexOf(name, end);
        }
        return false;
    }
}
