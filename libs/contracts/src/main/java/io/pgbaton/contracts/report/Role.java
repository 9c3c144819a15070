package io.pgbaton.contracts.report;

/// The role that a node reports. A standby is in recovery, a primary is not, and a witness has no server.
public enum Role {
    PRIMARY,
    STANDBY,
    WITNESS
}
