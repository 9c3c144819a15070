package io.pgbaton.cli.cluster;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Color;
import io.pgbaton.cli.output.Table;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.fleet.Reach;
import io.pgbaton.contracts.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Prints connectivity results as a table of source rows and target columns, followed by the issues.
record ConnectivityMatrix(List<ProbedNode> members, List<ConnectivityResult> cells) {

    static final class Format {
        @Option(
                names = "--csv",
                description = "Print from,to,status in repmgr's CSV format: 0 is reachable, -1 unreachable, -2 unknown")
        boolean csv;

        @Option(names = "--json", description = "Print the results and failure reasons as JSON")
        boolean json;
    }

    /// Prints the matrix. Every failed or unknown connection is an issue.
    ExitCode show(Format format, Session session) {
        if (format.json) {
            session.printJson(cells);
        } else if (format.csv) {
            cells.forEach(cell -> session.print(
                    cell.from() + "," + cell.to() + "," + cell.status().number()));
        } else {
            print(session);
        }
        return issues().isEmpty() ? ExitCode.SUCCESS : ExitCode.ISSUES_FOUND;
    }

    private void print(Session session) {
        Table table = new Table(Stream.concat(
                        Stream.of("Name", "ID"),
                        members.stream().map(member -> member.node().toString()))
                .toArray(String[]::new));
        for (ProbedNode from : members) {
            List<String> row = new ArrayList<>(List.of(from.name(), from.node().toString()));
            row(from).map(cell -> cell.status().symbol()).forEach(row::add);
            boolean allReached = row(from).allMatch(cell -> cell.status() == ConnectivityResult.Mark.REACHED);
            table.row(allReached ? Color.NONE : Color.BAD, row);
        }
        session.print(table);
        session.printIssues(issues());
    }

    private Stream<ConnectivityResult> row(ProbedNode from) {
        return cells.stream().filter(cell -> cell.from().equals(from.node()));
    }

    private List<String> issues() {
        return members.stream().flatMap(this::issuesOf).toList();
    }

    /// Returns the issues of one row. A reason that applies to several cells is reported once.
    private Stream<String> issuesOf(ProbedNode from) {
        Stream<String> unknown = row(from)
                .map(ConnectivityResult::why)
                .filter(Objects::nonNull)
                .distinct()
                .map(why -> "no connectivity results from " + from.name() + ": " + why);
        Stream<String> failed = row(from)
                .flatMap(cell -> Stream.of(
                                describeFailure(cell, "server", cell.server()),
                                describeFailure(cell, "agent", cell.agent()))
                        .filter(Predicate.not(String::isEmpty)));
        return Stream.concat(unknown, failed);
    }

    private String describeFailure(ConnectivityResult cell, String what, Reach.@Nullable Way route) {
        return route == null || route.open()
                ? ""
                : name(cell.from()) + " cannot reach the " + what + " of " + name(cell.to()) + ": "
                        + Objects.requireNonNullElse(route.why(), "no reason was given");
    }

    private String name(NodeId node) {
        return members.stream()
                .filter(member -> member.node().equals(node))
                .map(ProbedNode::name)
                .findFirst()
                .orElse("node " + node);
    }
}
