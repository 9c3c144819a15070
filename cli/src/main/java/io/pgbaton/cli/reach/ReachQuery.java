package io.pgbaton.cli.reach;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.contracts.fleet.Reach;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/// Queries the agents of a cluster in parallel for their connectivity results.
final class ReachQuery {

    private final ClusterId cluster;
    private final List<Member> members;

    ReachQuery(ClusterId cluster, List<Member> members) {
        this.cluster = cluster;
        this.members = members;
    }

    /// The connectivity report for one node, or the reason why there is none.
    private sealed interface Said {}

    private record Heard(Reach reach) implements Said {}

    private record Nothing(String why) implements Said {}

    /// Queries each agent directly.
    List<Cell> direct() {
        return cells(ask(directly()));
    }

    /// Queries each agent directly and through every other responsive agent, and keeps the best result.
    List<Cell> crosswise() {
        Map<NodeId, List<Said>> said = ask(directly());
        List<Member> answering = members.stream()
                .filter(member ->
                        said.getOrDefault(member.node(), List.of()).stream().anyMatch(Heard.class::isInstance))
                .toList();
        Map<NodeId, List<Supplier<Said>>> relayed = new LinkedHashMap<>();
        for (Member member : members) {
            relayed.put(
                    member.node(),
                    answering.stream()
                            .filter(via -> !via.node().equals(member.node()))
                            .<Supplier<Said>>map(via -> () -> relayed(member, via))
                            .toList());
        }
        ask(relayed).forEach((node, more) -> said.merge(node, more, ReachQuery::joined));
        return cells(said);
    }

    private Map<NodeId, List<Supplier<Said>>> directly() {
        Map<NodeId, List<Supplier<Said>>> questions = new LinkedHashMap<>();
        members.forEach(member -> questions.put(
                member.node(),
                List.of(() -> checked(member, () -> member.agent().reach(), "the agent of " + member.name()))));
        return questions;
    }

    private Said relayed(Member member, Member via) {
        return checked(
                member, () -> via.agent().reach(member.node()), "the agent of " + member.name() + " (via " + via.name() + ")");
    }

    /// Runs the query and verifies who responded, because a misconfigured URL can lead to another node's agent.
    private Said checked(Member member, Supplier<Reach> question, String who) {
        try {
            Reach reach = question.get();
            return reach.cluster().equals(cluster) && reach.from().equals(member.node())
                    ? new Heard(reach)
                    : new Nothing(who + " responded as node " + reach.from() + " of cluster " + reach.cluster()
                            + ": correct its advertised_url");
        } catch (CommandFailed e) {
            return new Nothing(e.line());
        }
    }

    private static Map<NodeId, List<Said>> ask(Map<NodeId, List<Supplier<Said>>> questions) {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Map<NodeId, List<CompletableFuture<Said>>> asked = new LinkedHashMap<>();
            questions.forEach((node, all) -> asked.put(
                    node,
                    all.stream()
                            .map(question -> CompletableFuture.supplyAsync(question, threads))
                            .toList()));
            Map<NodeId, List<Said>> said = new LinkedHashMap<>();
            asked.forEach((node, all) ->
                    said.put(node, all.stream().map(CompletableFuture::join).toList()));
            return said;
        }
    }

    private static List<Said> joined(List<Said> some, List<Said> more) {
        List<Said> all = new ArrayList<>(some);
        all.addAll(more);
        return all;
    }

    private List<Cell> cells(Map<NodeId, List<Said>> said) {
        return members.stream()
                .flatMap(from -> members.stream()
                        .map(to -> said.getOrDefault(from.node(), List.of()).stream()
                                .map(one -> cell(from, to, one))
                                .reduce(Cell::better)
                                .orElseThrow()))
                .toList();
    }

    private static Cell cell(Member from, Member to, Said said) {
        return switch (said) {
            case Heard(Reach reach) -> Cell.of(reach, to.node());
            case Nothing(String why) -> Cell.unknown(from.node(), to.node(), why);
        };
    }
}
