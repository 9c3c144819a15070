package io.pgbaton.cli.standby;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Amounts;
import io.pgbaton.cli.request.RequestRunner;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import java.util.Optional;

/// The exit code and message of a switchover, derived from the request's final state and the resulting view. As in
/// repmgr, a failure counts as "incomplete" if the primary has changed.
record SwitchoverOutcome(ExitCode code, String line) {

    static SwitchoverOutcome refused(RequestRunner.Result result) {
        return new SwitchoverOutcome(
                ExitCode.SWITCHOVER_FAIL, "switchover: " + result.lastStep() + "; nothing was changed");
    }

    static SwitchoverOutcome of(RequestRunner.Result result, ClusterView before, ClusterView after) {
        String primary = after.primary().map(after::nameOf).orElse("no node");
        String duration = Amounts.millis(result.elapsed().toMillis());
        Optional<NodeId> former = before.primary();
        boolean primaryChanged = after.primary().isPresent() && !after.primary().equals(former);
        return switch (result.status().state()) {
            case DONE ->
                new SwitchoverOutcome(
                        ExitCode.SUCCESS,
                        "done in " + duration + ": " + primary + " is primary of " + after.cluster() + ", term "
                                + after.term());
            case FAILED, REFUSED ->
                primaryChanged
                        ? new SwitchoverOutcome(
                                ExitCode.SWITCHOVER_INCOMPLETE,
                                "switchover incomplete, " + primary + " is primary now: " + result.lastStep())
                        : new SwitchoverOutcome(
                                ExitCode.SWITCHOVER_FAIL,
                                "switchover failed, the primary is still " + primary + ": " + result.lastStep());
            case RUNNING ->
                new SwitchoverOutcome(
                        primaryChanged ? ExitCode.SWITCHOVER_INCOMPLETE : ExitCode.SWITCHOVER_FAIL,
                        "switchover is still running after " + duration + ", the primary is " + primary
                                + ": follow its progress with pgbaton cluster show " + after.cluster());
        };
    }
}
