package io.pgbaton.fleet.bench;

import java.util.List;

/// A fault that `./bench failover` measures: the scenario name, additional agent settings, and the target on an
/// idle machine.
public record FailoverFault(String scenario, String agentSettings, String target) {

    static final String SHORT_LEASE = "lease = 1s\nheartbeat_interval = 200ms\n";

    /// Returns the faults in table order.
    public static List<FailoverFault> all() {
        return List.of(
                withDefaults("postmaster-killed", "at most 700 ms, none lost"),
                withDefaults("host-gone", "at most 4,000 ms"),
                withDefaults("postmaster-stopped", "at most 3,500 ms, none lost"),
                withDefaults("primary-isolated", "at most 4,000 ms, recovery in 15 s"),
                withDefaults("agent-killed", "no failover"),
                withDefaults("agent-stopped", "no failover"),
                withDefaults("kafka-gone", "no failover"),
                withDefaults("service-killed-freezing-other", "completed by the other service"),
                withDefaults("service-killed-promoting-other", "completed by the other service"),
                new FailoverFault("host-gone", SHORT_LEASE, "at most 2,000 ms"));
    }

    private static FailoverFault withDefaults(String scenario, String target) {
        return new FailoverFault(scenario, "", target);
    }

    /// Distinguishes this row from the same scenario with default settings.
    String titleSuffix() {
        return agentSettings.isEmpty() ? "" : "; lease 1 s, heartbeats every 200 ms";
    }
}
