package io.pgbaton.cli.standby;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Amounts;
import io.pgbaton.cli.request.RequestRunner;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import java.util.Optional;

/// The exit code and message of a switchover, derived from the request's final state and the resulting view. As in
/// repmgr, a failure counts as "incomplete" if the primary has changed.
record SwitchoverEnd(ExitCode code, String line) {

    static SwitchoverEnd refused(RequestRunner.Ended ended) {
        return new SwitchoverEnd(ExitCode.SWITCHOVER_FAIL, "switchover: " + ended.lastStep() + "; nothing was changed");
    }

    static SwitchoverEnd of(RequestRunner.Ended ended, ClusterView before, ClusterView after) {
        String primary = after.primary().map(after::nameOf).orElse("no node");
        String duration = Amounts.millis(ended.after().toMillis());
        Optional<NodeId> former = before.primary();
        boolean moved = after.primary().isPresent() && !after.primary().equals(former);
        return switch (ended.status().state()) {
            case DONE ->
                new SwitchoverEnd(
                        ExitCode.SUCCESS,
                        "done in " + duration + ": " + primary + " is primary of " + after.cluster() + ", term "
                                + after.term());
            case FAILED, REFUSED ->
                moved
                        ? new SwitchoverEnd(
                                ExitCode.SWITCHOVER_INCOMPLETE,
                                "switchover incomplete, " + primary + " is primary now: " + ended.lastStep())
                        : new SwitchoverEnd(
                                ExitCode.SWITCHOVER_FAIL,
                                "switchover failed, the primary is still " + primary + ": " + ended.lastStep());
            case RUNNING ->
                new SwitchoverEnd(
                        moved ? ExitCode.SWITCHOVER_INCOMPLETE : ExitCode.SWITCHOVER_FAIL,
                        "switchover is still running after " + duration + ", the primary is " + primary
                                + ": follow its progress with pgbaton cluster show " + after.cluster());
        };
    }
}
