package io.pgbaton.fleet.run;

/// The processes of a host that a fault affects.
public enum FaultTarget {
    /// Only the postmaster. Its backends detect that and exit.
    POSTMASTER("the postmaster"),
    /// The postmaster and every backend.
    POSTGRES("PostgreSQL"),
    /// The WAL receiver of a standby.
    RECEIVER("the WAL receiver"),
    AGENT("the agent"),
    GUARD("the guard"),
    /// Guard, agent and server at the same instant.
    HOST("the whole host");

    private final String label;

    FaultTarget(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }
}
