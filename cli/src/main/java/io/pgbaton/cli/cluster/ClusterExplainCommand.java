package io.pgbaton.cli.cluster;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Amounts;
import io.pgbaton.cli.output.Color;
import io.pgbaton.cli.output.Table;
import io.pgbaton.cli.session.ClusterSelector;
import io.pgbaton.cli.session.NumberRange;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.id.ClusterId;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton cluster explain`: shows the reasons for the latest decisions about a cluster.
@Command(
        name = "explain",
        description = {
            "Explains the last failover, switchover, refusal or halt of a cluster: the evidence and its age, "
                    + "the candidates and why they were rejected, any missing WAL, and the duration of each phase."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton cluster explain orders",
            "  pgbaton cluster explain orders --limit 5 --json"
        })
public final class ClusterExplainCommand implements Verb {

    private static final int MAX_LIMIT = 100;

    @Mixin
    private ClusterSelector cluster = new ClusterSelector();

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Number of decisions to show, newest first (default: ${DEFAULT-VALUE})")
    private int limit = 1;

    @Option(names = "--json", description = "Print the explanations as JSON")
    private boolean json;

    @Override
    public ExitCode call(Session session) {
        NumberRange.within("--limit", limit, 1, MAX_LIMIT);
        ClusterId clusterId = cluster.required(session);
        List<Explanation> found = session.failover().explanations(clusterId).stream()
                .sorted(Comparator.comparing(Explanation::at).reversed())
                .limit(limit)
                .toList();

        if (json) {
            session.printJson(found);
        } else if (found.isEmpty()) {
            session.print(
                    "Nothing to explain: " + clusterId + " has had no recent failover, switchover, refusal or halt");
        } else {
            found.forEach(one -> print(session, one));
        }
        if (!json) {
            CurrentStatuses.read(session, Optional.of(clusterId)).printObstacles(session);
        }
        return ExitCode.SUCCESS;
    }

    private void print(Session session, Explanation explanation) {
        Explanation.Decided decided = explanation.decided();
        session.print(session.screen().times().second(explanation.at()) + "  "
                + decided.kind().name().toLowerCase(Locale.ROOT) + ": " + decided.summary());
        session.print(
                "  cause        " + decided.cause() + ": " + decided.cause().meaning());
        session.print(
                "  reason       " + decided.reason() + ": " + decided.reason().meaning());
        session.print("  term         " + decided.change().term());
        Long gap = decided.change().gapBytes();
        session.print("  missing      "
                + (gap == null
                        ? "unknown"
                        : Amounts.bytes(gap) + " of the WAL that the old primary is known to have written"));
        if (!explanation.phases().isEmpty()) {
            session.print("  took         " + phases(explanation.phases()));
        } else if (decided.change().chosen() != null) {
            session.print("  took         unknown: the failover service did not observe the start of the outage");
        }
        if (explanation.waitedFor() != null) {
            session.print("  waited for   " + explanation.waitedFor());
        }
        if (Math.max(explanation.evidence().size(), explanation.candidates().size()) >= Explanation.MOST) {
            session.print("  note         only the first " + Explanation.MOST + " nodes of each list are recorded");
        }
        if (!explanation.evidence().isEmpty()) {
            session.print("");
            session.print(evidence(explanation.evidence()));
        }
        if (!explanation.candidates().isEmpty()) {
            session.print("");
            session.print(CandidateTable.table(explanation.candidates()));
        }
        if (!explanation.answers().isEmpty()) {
            session.print("");
            session.print(answers(explanation.answers()));
        }
        session.print("");
    }

    /// Formats the phases in chronological order.
    private static String phases(Map<String, Long> phases) {
        return phases.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(phase -> phase.getKey() + " after " + Amounts.millis(phase.getValue()))
                .collect(Collectors.joining(", "));
    }

    private static Table answers(List<Explanation.Answer> answers) {
        Table table = new Table("Promised", "After", "Step durations (ms)");
        for (Explanation.Answer one : answers) {
            String steps = one.steps().entrySet().stream()
                    .sorted(Map.Entry.<String, Long>comparingByValue()
                            .reversed()
                            .thenComparing(Map.Entry.comparingByKey()))
                    .map(step -> step.getKey() + " " + step.getValue())
                    .collect(Collectors.joining(", "));
            table.row(Color.NONE, List.of(one.name(), Amounts.millis(one.readMillis()), steps.isEmpty() ? "?" : steps));
        }
        return table;
    }

    private static Table evidence(List<Explanation.Observation> evidence) {
        Table table = new Table("Observer", "Report", "Age");
        for (Explanation.Observation one : evidence) {
            table.row(
                    Color.NONE,
                    List.of(
                            one.name(),
                            one.says(),
                            one.ageMillis() == null ? "no report" : Amounts.millis(one.ageMillis())));
        }
        return table;
    }
}
