package io.pgbaton.agent.inherited;

/// A setting whose value `found` is overridden with `set` in `postgresql.auto.conf`. `reason` is a clause that can
/// follow "because".
public record OverruledSetting(String name, String found, String set, String why) {

    private static final int SHOWN = 200;

    /// Returns a one-line description for operators.
    public String words() {
        String shown = found.length() <= SHOWN ? found : found.substring(0, SHOWN) + "...";
        return name + " = '" + shown + "' in the PostgreSQL configuration is overridden with '" + set + "' because "
         + why;
    }
}
