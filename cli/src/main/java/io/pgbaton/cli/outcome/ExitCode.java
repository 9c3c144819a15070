package io.pgbaton.cli.outcome;

/// The exit codes of `pgbaton`. They match repmgr's, so that existing scripts keep working.
public enum ExitCode {
    SUCCESS(0, "Success"),
    BAD_CONFIG(1, "Invalid option or configuration, unknown cluster or node, or request refused"),
    CHECK_WARNING(1, "node check with a single check: WARNING"),
    CHECK_CRITICAL(2, "node check with a single check: CRITICAL"),
    CHECK_UNKNOWN(3, "node check with a single check: UNKNOWN"),
    LOCAL_COMMAND(5, "node service: the action failed"),
    CONNECTION(6, "A pgbaton service (or, for adopt, PostgreSQL) is unreachable or returned an unreadable response"),
    QUERY(7, "primary register --create-roles: PostgreSQL returned an error"),
    PROMOTION_FAIL(8, "Promotion of the initial primary or of the standby failed"),
    BAD_BASEBACKUP(14, "Clone failed"),
    INTERNAL(15, "Internal error"),
    SWITCHOVER_FAIL(18, "Switchover refused, failed or still running; no standby was promoted so far"),
    SWITCHOVER_INCOMPLETE(
            22, "Switchover incomplete: the standby was promoted, but a later step failed or is still running"),
    FOLLOW_FAIL(23, "The standby is not streaming from the requested upstream node"),
    REJOIN_FAIL(24, "Rejoin failed"),
    ISSUES_FOUND(
            25,
            "Issues found: an unhealthy or unreadable cluster, node or event (cluster show, fleet show, node status, node check, service status, cluster event), a blocked recovery (what-if), a failed or unknown connection (matrix, crosscheck), a migration blocker (adopt), a failed check (doctor), an expired or expiring certificate (security status), or a modified or missing entry (audit)"),
    AGENT_SERVICE(27, "Failed to start or stop the agent on this host"),
    OPERATION_FAILED(30, "The operation stopped after a failure, or was cancelled"),
    OPERATION_UNFINISHED(31, "The operation is paused, or was still running at the end of --wait");

    private final int code;
    private final String description;

    ExitCode(int code, String description) {
        this.code = code;
        this.description = description;
    }

    public int code() {
        return code;
    }

    public String description() {
        return description;
    }
}
