package io.pgbaton.cli.check;

import java.util.Map;

/// Warning and critical thresholds for replication lag (seconds) and unarchived WAL (files). The setting names and
/// defaults are repmgr's.
public record Thresholds(Limits lag, Limits archive) {

    public static final Thresholds DEFAULTS = new Thresholds(new Limits(300, 600), new Limits(16, 128));

    /// Both values are at least 1.
    public record Limits(long warning, long critical) {}

    /// Reads the thresholds from a configuration file's settings. Invalid values are ignored here, because the
    /// agent rejects them.
    public static Thresholds of(Map<String, String> settings) {
        return new Thresholds(
                limits(settings, "replication_lag", DEFAULTS.lag()),
                limits(settings, "archive_ready", DEFAULTS.archive()));
    }

    private static Limits limits(Map<String, String> settings, String name, Limits fallback) {
        return new Limits(
                number(settings.get(name + "_warning"), fallback.warning()),
                number(settings.get(name + "_critical"), fallback.critical()));
    }

    private static long number(@org.jspecify.annotations.Nullable String text, long fallback) {
        return text != null && text.matches("[1-9][0-9]{0,8}") ? Long.parseLong(text) : fallback;
    }
}
