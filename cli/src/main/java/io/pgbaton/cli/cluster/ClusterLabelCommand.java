package io.pgbaton.cli.cluster;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.request.OperatorRequest;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.request.RequestRunner;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.text.Labels;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton cluster label`: sets or removes the labels of a cluster.
@Command(
        name = "label",
        description = {
            "Sets labels on a cluster. Labels appear in the web UI, lists, events, findings and metrics, and "
                    + "notification subscriptions can filter on them.",
            "These labels persist across restarts and override `labels` in the nodes' agent.conf. After --remove, "
                    + "the value from agent.conf applies again."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton cluster label orders team=payments tier=1",
            "  pgbaton cluster label orders --remove tier",
            "  pgbaton cluster label orders env=prod --dry-run    Preview the resulting labels"
        })
public final class ClusterLabelCommand implements Verb {

    @Parameters(
            arity = "0..*",
            paramLabel = "[CLUSTER] NAME=VALUE",
            description = "Cluster name (default: from --cluster or -f), followed by the labels to set")
    private List<String> words = List.of();

    @Option(
            names = "--remove",
            paramLabel = "NAME",
            description = "Remove a label that was set with this command (repeatable)")
    private List<String> removed = List.of();

    @Mixin
    private RequestOptions options = new RequestOptions();

    @Override
    public ExitCode call(Session session) {
        boolean named = !words.isEmpty() && !words.getFirst().contains("=");
        ClusterId cluster = named ? session.clusterArgument(words.getFirst()) : session.requiredCluster();
        Map<String, String> labels = labels(named ? words.subList(1, words.size()) : words);
        if (labels.isEmpty() && removed.isEmpty()) {
            throw CommandFailed.badConfig(
                    "no label specified: use NAME=VALUE, such as team=payments, or --remove NAME");
        }
        OperatorRequest request = new OperatorRequest(
                "label change for " + cluster,
                cluster,
                new Request.LabelCluster(labels, removed),
                Duration.ofSeconds(15));
        return new RequestRunner(session, options)
                .run(request, ExitCode.BAD_CONFIG, "the labels of " + cluster + " were updated");
    }

    private static Map<String, String> labels(List<String> words) {
        try {
            return Labels.parse(String.join(",", words));
        } catch (IllegalArgumentException e) {
            throw CommandFailed.badConfig("invalid labels: " + e.getMessage());
        }
    }
}
