package io.pgbaton.cli.adopt;

import io.pgbaton.cli.client.FailoverClient;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.request.OperatorRequest;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.request.RequestRunner;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.adopt.Finding;
import io.pgbaton.contracts.adopt.Survey;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Completes a migration: registers the primary and waits until the other repmgr nodes have joined the cluster.
record FinishAdoption(Session session, AdoptedNode adopted, RequestOptions options) {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    ExitCode call() {
        if (adopted.patroni() && !adopted.isPrepared()) {
            throw notReady(
                    adopted.agent().file()
                            + " was not made from Patroni's configuration: run adopt without --finish first, or specify --output");
        }
        ClusterId cluster = adopted.cluster(session, Optional.empty());
        Survey survey = adopted.survey();
        requireReady(survey);
        Survey.Registered primary = survey.primary().orElseThrow(() -> notReady("repmgr has no running primary"));
        FailoverClient failover = session.failover();
        register(
                cluster,
                primary,
                survey.patroni() == null
                        ? new Request.RegisterPrimary(primary.id())
                        : new Request.AdoptPrimary(
                                primary.id(), survey.patroni().policy()),
                failover);
        if (options.isDryRun()) {
            printResult(new Finished(cluster, primary.id(), List.of(), true));
            return ExitCode.SUCCESS;
        }
        String missing = awaitMembers(cluster, survey, failover);
        if (!missing.isEmpty()) {
            throw notReady(primary.name() + " is primary of " + cluster + ", but these nodes have not joined yet: "
                    + missing + ". Start their agents; they join automatically");
        }
        List<NodeId> members =
                active(survey).stream().map(Survey.Registered::id).toList();
        printResult(new Finished(cluster, primary.id(), members, false));
        return ExitCode.SUCCESS;
    }

    /// The result for `--json`. `members` is empty after a dry run.
    record Finished(ClusterId cluster, NodeId primary, List<NodeId> members, boolean dryRun) {}

    private void printResult(Finished finished) {
        if (options.isJson()) {
            session.printJson(finished);
        } else if (!finished.dryRun()) {
            SurveyText text = new SurveyText(session);
            text.line(finished.cluster() + " is managed by pgbaton: "
                    + finished.members().size() + " members");
            text.steps(
                    adopted.patroni()
                            ? NextSteps.afterPatroni(finished.cluster().toString())
                            : NextSteps.afterFinishing(finished.cluster().toString()));
        }
    }

    private static void requireReady(Survey survey) {
        String daemons = survey.withDaemon().stream()
                .map(node -> node.name() + " (" + node.host() + "), "
                        + (node.found() == null ? "" : node.found().repmgrd()))
                .collect(Collectors.joining("; "));
        if (!daemons.isEmpty()) {
            throw notReady("only one failover manager may run: stop repmgrd on " + daemons);
        }
        List<Finding> blockers = survey.mustBeMended();
        if (!blockers.isEmpty()) {
            throw notReady(blockers.getFirst().what() + ": "
                    + blockers.getFirst().value() + " (" + blockers.getFirst().why() + ")");
        }
    }

    private void register(ClusterId cluster, Survey.Registered primary, Request.Wish wish, FailoverClient failover) {
        Optional<NodeId> currentPrimary = failover.viewOrEmpty(cluster).primary();
        if (currentPrimary.filter(primary.id()::equals).isPresent()) {
            session.progress("node " + primary.id() + " is primary of " + cluster + " already");
            return;
        }
        if (currentPrimary.isPresent()) {
            throw notReady("pgbaton has node " + currentPrimary.get() + " as primary of " + cluster + ", but "
                    + (adopted.patroni() ? "Patroni" : "repmgr") + " has node " + primary.id() + ": check whether "
                    + cluster + " is the name of another cluster");
        }
        OperatorRequest request = new OperatorRequest(
                "registration of node " + primary.id() + " as primary of " + cluster, cluster, wish, DEFAULT_TIMEOUT);
        RequestRunner.nested(session, failover, options)
                .run(
                        request,
                        ExitCode.PROMOTION_FAIL,
                        ExitCode.PROMOTION_FAIL,
                        "node " + primary.id() + " is primary of " + cluster);
    }

    private String awaitMembers(ClusterId cluster, Survey survey, FailoverClient failover) {
        long deadline = System.nanoTime() + options.timeout(DEFAULT_TIMEOUT).toNanos();
        List<Survey.Registered> missing = missing(failover.view(cluster), survey);
        while (!missing.isEmpty() && System.nanoTime() < deadline) {
            RequestRunner.pause(POLL_INTERVAL);
            missing = missing(failover.view(cluster), survey);
        }
        return missing.stream().map(Survey.Registered::name).collect(Collectors.joining(", "));
    }

    private static List<Survey.Registered> active(Survey survey) {
        return survey.nodes().stream().filter(Survey.Registered::active).toList();
    }

    private static List<Survey.Registered> missing(ClusterView view, Survey survey) {
        return active(survey).stream()
                .filter(node -> view.member(node.id()).isEmpty())
                .toList();
    }

    private static CommandFailed notReady(String line) {
        return new CommandFailed(ExitCode.ISSUES_FOUND, line);
    }
}
