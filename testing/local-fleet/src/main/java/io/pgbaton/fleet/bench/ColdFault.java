package io.pgbaton.fleet.bench;

/// A fault that is injected into the primary. `targetMillis` is the maximum write gap of the first fault on an idle
/// machine.
public enum ColdFault {
    POSTMASTER_KILLED("postmaster killed", 500),
    SWITCHOVER("switchover", 500),
    /// The target covers the lease (3 s) and the failover that follows.
    HOST_LOST("host lost", 3_400),
    /// Injected on an overloaded host, and must not cause a failover. See [BusyHostRow].
    AGENT_KILLED("agent killed, 8 busy processes", 0);

    private final String label;
    private final long targetMillis;

    ColdFault(String label, long targetMillis) {
        this.label = label;
        this.targetMillis = targetMillis;
    }

    public String label() {
        return label;
    }

    long targetMillis() {
        return targetMillis;
    }

    /// Returns the fault to inject between the first and the fifth. A slow fault is replaced with a fast one that
    /// exercises the same code.
    ColdFault intermediateFault() {
        return this == HOST_LOST ? POSTMASTER_KILLED : this;
    }
}
