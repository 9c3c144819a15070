package io.pgbaton.cli.standby;

import io.pgbaton.cli.client.FailoverClient;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.request.NodeSelector;
import io.pgbaton.cli.request.OperatorRequest;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.request.RequestRunner;
import io.pgbaton.cli.session.PointInTime;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.RequestStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton standby switchover`: swaps the roles of the primary and a standby without data loss.
@Command(
        name = "switchover",
        description = {
            "Shuts down the primary cleanly, promotes a standby, and rejoins the old primary as a standby. No data is lost, because the standby is promoted only after it has received all WAL.",
            "Without --force, the switchover is refused if there are long-running or prepared transactions, or if many WAL segments are waiting to be archived. A PgBouncer that an agent manages pauses its clients during the switchover.",
            "Without --to, the target is the node in this host's agent.conf, as in repmgr. If there is no such node, the best standby is chosen."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton standby switchover --cluster orders --to orders-2 --dry-run",
            "  pgbaton standby switchover --cluster orders --to orders-2",
            "  pgbaton standby switchover --cluster orders --to orders-2 --at 03:00",
            "  pgbaton standby switchover --cluster orders --cancel",
            "  pgbaton standby switchover -f /etc/pgbaton/agent.conf    Promote the standby on this host"
        })
public final class StandbySwitchoverCommand implements Verb {

    @Option(names = "--to", paramLabel = "NODE", description = "ID or name of the standby to promote")
    private @Nullable String to;

    @Option(
            names = {"-F", "--force"},
            description =
                    "Proceed despite conditions that prolong the outage: long-running or prepared transactions, an archive backlog, or a lagging standby")
    private boolean force;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "Schedule the switchover for a time such as 03:00, 2026-11-27T03:00 or 2026-11-27T03:00:00Z")
    private @Nullable String at;

    @Option(names = "--cancel", description = "Cancel the scheduled switchover")
    private boolean cancel;

    @Option(
            names = {"--siblings-follow", "--always-promote", "--repmgrd-no-pause", "--repmgrd-force-unpause"},
            hidden = true,
            description = "Accepted for repmgr compatibility; ignored")
    private boolean[] asAlways = {};

    @Option(
            names = "--force-rewind",
            arity = "0..1",
            hidden = true,
            description = "Accepted for repmgr compatibility; the old primary is rewound if necessary")
    private @Nullable String forceRewind;

    @Mixin
    private RequestOptions options = new RequestOptions();

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.SWITCHOVER_FAIL, ExitCode.SWITCHOVER_INCOMPLETE);
    }

    @Override
    public ExitCode call(Session session) {
        if (asAlways.length > 0 || forceRewind != null) {
            session.progress(
                    "repmgr's follow, rewind and pause options are ignored: standbys always follow the new primary, the old primary is rewound if necessary, and no pause is needed");
        }
        FailoverClient failover = session.failover();
        ClusterId cluster = session.requiredCluster();
        if (cancel) {
            if (to != null || at != null || force) {
                throw CommandFailed.badConfig("--cancel cannot be used with --to, --at or --force");
            }
            return submitScheduleChange(
                    session,
                    failover,
                    cluster,
                    new Request.CancelSwitchover(),
                    "the scheduled switchover of " + cluster + " was canceled");
        }
        ClusterView before = failover.view(cluster);
        NodeId target = target(session, before);
        if (at != null) {
            Instant moment = PointInTime.parse("--at", at, Instant.now(), ZoneId.systemDefault());
            String message = "switchover of " + cluster + " scheduled for "
                    + session.screen().times().second(moment);
            return submitScheduleChange(
                    session, failover, cluster, new Request.Switchover(target, force ? true : null, moment), message);
        }
        session.progress("switchover of " + cluster + " from "
                + before.primary().map(before::nameOf).orElse("no primary") + " to "
                + (target == null ? "the best standby" : before.nameOf(target)));
        RequestRunner runner = new RequestRunner(session, failover, options);
        RequestRunner.Result result = runner.submitAndWait(new OperatorRequest(
                "switchover",
                cluster,
                new Request.Switchover(target, force ? true : null, null),
                Duration.ofSeconds(90)));
        return runner.isDryRun() ? reportDryRun(runner, result) : outcome(runner, result, before, failover);
    }

    private ExitCode submitScheduleChange(
            Session session, FailoverClient failover, ClusterId cluster, Request.Wish action, String done) {
        return new RequestRunner(session, failover, options)
                .run(
                        new OperatorRequest("switchover", cluster, action, Duration.ofSeconds(20)),
                        ExitCode.SWITCHOVER_FAIL,
                        ExitCode.SWITCHOVER_FAIL,
                        done);
    }

    private static ExitCode reportDryRun(RequestRunner runner, RequestRunner.Result result) {
        if (result.status().state() == RequestStatus.State.RUNNING) {
            throw new CommandFailed(
                    ExitCode.SWITCHOVER_FAIL, "the dry run got no result: see `pgbaton service status`");
        }
        if (!result.isDone()) {
            throw new CommandFailed(ExitCode.SWITCHOVER_FAIL, "switchover would be refused: " + result.lastStep());
        }
        runner.printResult("dry run: nothing was changed");
        return ExitCode.SUCCESS;
    }

    private static ExitCode outcome(
            RequestRunner runner, RequestRunner.Result result, ClusterView before, FailoverClient failover) {
        SwitchoverOutcome outcome = result.status().state() == RequestStatus.State.REFUSED
                ? SwitchoverOutcome.refused(result)
                : SwitchoverOutcome.of(result, before, failover.view(before.cluster()));
        if (outcome.code() != ExitCode.SUCCESS) {
            throw new CommandFailed(outcome.code(), outcome.line());
        }
        runner.printResult(outcome.line());
        return outcome.code();
    }

    private @Nullable NodeId target(Session session, ClusterView view) {
        return to == null ? session.localNode().orElse(null) : NodeSelector.find(to, view);
    }
}
