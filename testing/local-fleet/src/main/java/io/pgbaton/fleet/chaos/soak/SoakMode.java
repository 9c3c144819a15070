package io.pgbaton.fleet.chaos.soak;

import java.util.Locale;

/// The replication mode under test.
public enum SoakMode {
    STRICT,
    ON,
    ASYNC;

    String failoverSetting() {
        return "pgbaton.failover.synchronous-mode=" + (this == ASYNC ? "off" : this);
    }

    /// Whether no failover may lose `append` once it is acknowledged.
    boolean protects(SoakHistory.Append append) {
        return this == STRICT || (this == ON && append.synchronous());
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
