package io.pgbaton.cli.cluster;

import io.pgbaton.cli.client.MonitorClient;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Amounts;
import io.pgbaton.cli.output.Color;
import io.pgbaton.cli.output.Csv;
import io.pgbaton.cli.output.Sparkline;
import io.pgbaton.cli.output.Table;
import io.pgbaton.cli.session.ClusterSelector;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.TimeSpan;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.HistorySample;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton cluster history`: charts the replication lag of a cluster's standbys.
@Command(
        name = "history",
        description = {
            "Charts the recent replication lag of a cluster's standbys. The lag is the sum of the WAL that a standby "
                    + "had not received and the WAL that it had received but not replayed."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton cluster history orders                        The last 15 minutes",
            "  pgbaton cluster history orders --last 6h --node-id 2  One standby",
            "  pgbaton cluster history orders --csv                  Every sample, with times in UTC"
        })
public final class ClusterHistoryCommand implements Verb {

    private static final int CHART_WIDTH = 60;
    /// Terminal width taken by the columns other than the chart.
    private static final int OTHER_COLUMNS_WIDTH = 70;

    @Mixin
    private ClusterSelector cluster = new ClusterSelector();

    @Option(names = "--node-id", paramLabel = "N", description = "Show only this standby")
    private @Nullable Integer node;

    @Option(
            names = "--last",
            paramLabel = "LENGTH",
            description = "Period to show, such as 90s, 30min, 6h or 2d (default: 15min)")
    private String length = "15min";

    @ArgGroup
    private Format format = new Format();

    static final class Format {
        @Option(
                names = "--csv",
                description = "Print CSV: time, standby, primary, bytes not received, bytes not replayed")
        boolean csv;

        @Option(names = "--json", description = "Print the samples as JSON")
        boolean json;
    }

    @Override
    public ExitCode call(Session session) {
        Duration span = TimeSpan.parse("--last", length);
        ClusterId clusterId = cluster.required(session);
        Instant begin = Instant.now().truncatedTo(ChronoUnit.SECONDS).minus(span);
        List<HistorySample> samples = session.monitor()
                .history(new MonitorClient.HistoryFilter(
                        clusterId, Optional.ofNullable(node).map(one -> Session.parseNode("--node-id", one)), begin));
        if (samples.size() >= MonitorClient.HistoryFilter.MAX_SAMPLES) {
            session.progress("the result is limited to " + samples.size() + " samples: narrow --last or use --node-id");
        }
        if (format.json) {
            session.printJson(samples);
        } else if (format.csv) {
            samples.forEach(sample -> session.print(csv(sample)));
        } else if (samples.isEmpty()) {
            session.print("No samples of " + clusterId + " in the last " + length);
        } else {
            // A removed cluster keeps its history, but has no status.
            Optional<ClusterStatus> status =
                    session.monitor().only(clusterId).all().stream().findFirst();
            session.print(chart(session, LagHistory.of(samples), status, begin, span));
        }
        return ExitCode.SUCCESS;
    }

    private Table chart(
            Session session, List<LagHistory> standbys, Optional<ClusterStatus> status, Instant begin, Duration span) {
        Table table = new Table("Standby", "Current", "Peak", "Peak at", "Last " + length);
        int width = session.screen().terminal().remainingWidth(OTHER_COLUMNS_WIDTH, CHART_WIDTH);
        for (LagHistory standby : standbys) {
            HistorySample worst = standby.peak();
            table.row(
                    Color.NONE,
                    List.of(
                            status.map(known -> ClusterRows.nameOf(known, standby.standby()))
                                    .orElse("node " + standby.standby()),
                            status.map(known -> currentLag(known, standby.standby()))
                                    .orElse("?"),
                            Amounts.bytes(LagHistory.lagBytes(worst)),
                            session.screen().times().second(worst.at()),
                            Sparkline.of(standby.buckets(begin, span, width))));
        }
        return table;
    }

    /// Reads the lag from the live status, because the last sample of a long period is the peak of a past hour.
    private static String currentLag(ClusterStatus status, NodeId standby) {
        return standby.equals(status.primary())
                ? "primary"
                : status.nodes().stream()
                        .filter(node -> node.node().equals(standby))
                        .flatMap(node -> Optional.ofNullable(node.reported().position()).stream())
                        .flatMap(position -> Optional.ofNullable(position.lagBytes()).stream())
                        .findFirst()
                        .map(Amounts::bytes)
                        .orElse("?");
    }

    private static String csv(HistorySample sample) {
        return Csv.line(
                sample.at().toString(),
                sample.standby().toString(),
                sample.primary().toString(),
                Objects.toString(sample.replicationLag(), ""),
                Objects.toString(sample.applyLag(), ""));
    }
}
