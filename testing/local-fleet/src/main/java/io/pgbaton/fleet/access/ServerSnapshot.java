package io.pgbaton.fleet.access;

/// The state of a server at one moment. `attached` is the number of standbys streaming from it, and `receiving` is
/// whether it is streaming from an upstream node.
public record ServerSnapshot(boolean inRecovery, int timeline, String lsn, int attached, boolean receiving) {

    public boolean isPrimary() {
        return !inRecovery;
    }
}
