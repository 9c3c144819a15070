package io.pgbaton.agent.postgres;

/// A setting whose value `found` is overridden with `set` in `postgresql.auto.conf`. `reason` is a clause that can
/// follow "because".
public record SettingOverride(String name, String found, String set, String reason) {

    private static final int MAX_SHOWN_LENGTH = 200;

    /// Returns a one-line description for operators.
    public String message() {
        String shown = found.length() <= MAX_SHOWN_LENGTH ? found : found.substring(0, MAX_SHOWN_LENGTH) + "...";
        return name + " = '" + shown + "' in the PostgreSQL configuration is overridden with '" + set + "' because "
                + reason;
    }
}
