package io.pgbaton.fleet.chaos.soak;

import java.util.Locale;

/// The replication mode under test.
public enum SoakMode {
    STRICT,
    ASYNC;

    String failoverSetting() {
        return "pgbaton.failover.synchronous-mode=" + (this == STRICT ? "strict" : "off");
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
