package io.pgbaton.cli.cluster;

import io.pgbaton.cli.client.FailoverClient;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Amounts;
import io.pgbaton.cli.request.NodeSelector;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.fleet.WhatIf;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton cluster what-if`: predicts the outcome of a node failure.
@Command(
        name = "what-if",
        description = {
            "Predicts what would happen if a node failed now: which standby would be promoted and why, how much "
                    + "data would be lost, and what would block the failover. The failover service evaluates its rules "
                    + "against the current state. Nothing is changed."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton cluster what-if orders             If the primary fails",
            "  pgbaton cluster what-if orders orders-2    If a standby fails"
        })
public final class ClusterWhatIfCommand implements Verb {

    @Parameters(
            arity = "0..2",
            paramLabel = "[CLUSTER] [NODE]",
            description =
                    "Cluster name (default: from --cluster or -f), and node ID or name (default: the " + "primary)")
    private List<String> words = List.of();

    @Option(names = "--json", description = "Print the result as JSON")
    private boolean json;

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.ISSUES_FOUND);
    }

    @Override
    public ExitCode call(Session session) {
        FailoverClient failover = session.failover();
        boolean namesCluster = words.size() == 2 || (words.size() == 1 && !isNode(session, words.getFirst(), failover));
        ClusterId cluster = namesCluster ? session.clusterArgument(words.getFirst()) : session.requiredCluster();
        ClusterView view = failover.view(cluster);
        List<String> node = namesCluster ? words.subList(1, words.size()) : words;
        WhatIf prediction = failover.whatIf(cluster, node.isEmpty() ? primary(view) : node(view, node.getFirst()));
        if (json) {
            session.printJson(prediction);
        } else {
            print(session, prediction);
        }
        return prediction.blockers().isEmpty() ? ExitCode.SUCCESS : ExitCode.ISSUES_FOUND;
    }

    /// Whether a single argument names a node of the default cluster. Otherwise it is a cluster name.
    private boolean isNode(Session session, String word, FailoverClient failover) {
        return session.cluster()
                .filter(clusterId -> !clusterId.name().equals(word))
                .filter(clusterId -> session.namedCluster().isPresent()
                        || NodeSelector.lookUp(word, failover.view(clusterId)).isPresent())
                .isPresent();
    }

    private void print(Session session, WhatIf prediction) {
        WhatIf.Outcome outcome = prediction.outcome();
        session.print(outcome.summary());
        session.print(
                "  reason     " + outcome.reason() + ": " + outcome.reason().meaning());
        if (outcome.lossBytes() != null) {
            session.print("  loss       " + Amounts.bytes(outcome.lossBytes()) + " of WAL (estimated)");
        }
        if (!prediction.candidates().isEmpty()) {
            session.print("");
            session.print(CandidateTable.table(prediction.candidates()));
        }
        if (!prediction.blockers().isEmpty()) {
            session.print("");
            session.print("WARNING: the following problems block recovery");
            prediction.blockers().forEach(blocker -> session.print("  - " + blocker));
        }
        if (!prediction.warnings().isEmpty()) {
            session.print("");
            prediction.warnings().forEach(warning -> session.print("warning: " + warning));
        }
    }

    private static NodeId primary(ClusterView view) {
        return view.primary()
                .orElseThrow(
                        () -> CommandFailed.badConfig("cluster " + view.cluster() + " has no primary: specify a node"));
    }

    private static NodeId node(ClusterView view, String name) {
        return NodeSelector.lookUp(name, view)
                .orElseThrow(() -> CommandFailed.badConfig("cluster " + view.cluster() + " has no node \"" + name
                        + "\": run pgbaton cluster show " + view.cluster() + " to list its nodes"));
    }
}
