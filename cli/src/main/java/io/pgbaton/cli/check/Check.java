package io.pgbaton.cli.check;

/// A check that `node check` performs, with its repmgr-compatible title, option and Nagios label.
public enum Check {
    ROLE("Server role", "--role", "SERVER_ROLE"),
    REPLICATION_LAG("Replication lag", "--replication-lag", "REPLICATION_LAG"),
    ARCHIVE_READY("WAL archiving", "--archive-ready", "ARCHIVE_READY"),
    UPSTREAM("Upstream connection", "--upstream", "UPSTREAM_SERVER"),
    DOWNSTREAM("Downstream servers", "--downstream", "DOWNSTREAM_SERVERS"),
    SLOTS("Replication slots", "--slots", "INACTIVE_SLOTS"),
    MISSING_SLOTS("Missing physical replication slots", "--missing-slots", "MISSING_SLOTS"),
    LEASE("Lease", "--lease", "LEASE"),
    AGENT("Agent", "--repmgrd", "AGENT");

    private final String title;
    private final String option;
    private final String label;

    Check(String title, String option, String label) {
        this.title = title;
        this.option = option;
        this.label = label;
    }

    public String title() {
        return title;
    }

    public String option() {
        return option;
    }

    /// Returns the label that repmgr prints, so that existing parsers keep working. Checks specific to pgbaton use
    /// the same pattern.
    public String label() {
        return this == LEASE || this == AGENT ? "PGBATON_" + label : "REPMGR_" + label;
    }
}
