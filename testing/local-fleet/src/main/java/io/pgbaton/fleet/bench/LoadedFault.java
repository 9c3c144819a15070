package io.pgbaton.fleet.bench;

import java.util.Optional;

/// The primary changes that are measured under pgbench, in order. The scripted ones are last, because they remove
/// the agents.
enum LoadedFault {
    SWITCHOVER("switchover"),
    CRASH("postmaster killed"),
    HOST_LOSS("host lost"),
    SCRIPTED_FAST("pg_ctl stop -m fast and pg_promote()"),
    SCRIPTED_IMMEDIATE("pg_ctl stop -m immediate and pg_promote()");

    private final String label;

    LoadedFault(String label) {
        this.label = label;
    }

    String label() {
        return label + " under pgbench";
    }

    /// Returns the scripted change to compare with, or empty if this is one.
    Optional<LoadedFault> baseline() {
        return switch (this) {
            case SWITCHOVER -> Optional.of(SCRIPTED_FAST);
            case CRASH, HOST_LOSS -> Optional.of(SCRIPTED_IMMEDIATE);
            case SCRIPTED_FAST, SCRIPTED_IMMEDIATE -> Optional.empty();
        };
    }
}
