package io.pgbaton.fleet.bench.measure;

import java.util.List;

/// A fault that `./bench failover` measures: the scenario name, additional agent settings, and the target on an
/// idle machine.
public record FailoverFault(String scene, String agentSettings, String aim) {

    static final String SHORT_LEASE = "lease = 1s\nheartbeat_interval = 200ms\n";

    /// Returns the faults in table order.
    public static List<FailoverFault> all() {
        return List.of(
                usual("postmaster-killed", "at most 700 ms, none lost"),
                usual("host-gone", "at most 4,000 ms"),
                usual("postmaster-stopped", "at most 3,500 ms, none lost"),
                usual("primary-isolated", "at most 4,000 ms, recovery in 15 s"),
                usual("agent-killed", "no failover"),
                usual("agent-stopped", "no second writer"),
                usual("kafka-gone", "no failover"),
                usual("service-killed-freezing-other", "completed by the other service"),
                usual("service-killed-promoting-other", "completed by the other service"),
                new FailoverFault("host-gone", SHORT_LEASE, "at most 2,000 ms"));
    }

    /// Returns the faults that measure the overhead of certificates, signatures and TLS.
    public static List<FailoverFault> ofSecurity() {
        return all().subList(0, 2);
    }

    private static FailoverFault usual(String scene, String aim) {
        return new FailoverFault(scene, "", aim);
    }

    /// Distinguishes this row from the same scenario with default settings.
    String with() {
        return agentSettings.isEmpty() ? "" : "; lease 1 s, heartbeats every 200 ms";
    }
}
