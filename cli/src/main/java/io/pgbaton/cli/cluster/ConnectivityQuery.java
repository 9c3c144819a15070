package io.pgbaton.cli.cluster;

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
record ConnectivityQuery(ClusterId cluster, List<ProbedNode> members) {

    /// The connectivity report for one node, or the reason why there is none.
    private sealed interface Result {}

    private record Success(Reach reach) implements Result {}

    private record Failure(String reason) implements Result {}

    /// Queries each agent directly.
    List<ConnectivityResult> direct() {
        return cells(runAll(directQueries()));
    }

    /// Queries each agent directly and through every other responsive agent, and keeps the best result.
    List<ConnectivityResult> crosscheck() {
        Map<NodeId, List<Result>> results = runAll(directQueries());
        List<ProbedNode> responsive = members.stream()
                .filter(member ->
                        results.getOrDefault(member.node(), List.of()).stream().anyMatch(Success.class::isInstance))
                .toList();
        Map<NodeId, List<Supplier<Result>>> relayed = new LinkedHashMap<>();
        for (ProbedNode member : members) {
            relayed.put(
                    member.node(),
                    responsive.stream()
                            .filter(via -> !via.node().equals(member.node()))
                            .<Supplier<Result>>map(via -> () -> relayed(member, via))
                            .toList());
        }
        runAll(relayed).forEach((node, more) -> results.merge(node, more, ConnectivityQuery::concat));
        return cells(results);
    }

    private Map<NodeId, List<Supplier<Result>>> directQueries() {
        Map<NodeId, List<Supplier<Result>>> queries = new LinkedHashMap<>();
        members.forEach(member -> queries.put(
                member.node(),
                List.of(() -> checked(member, () -> member.agent().reach(), "the agent of " + member.name()))));
        return queries;
    }

    private Result relayed(ProbedNode member, ProbedNode via) {
        return checked(
                member,
                () -> via.agent().reach(member.node()),
                "the agent of " + member.name() + " (via " + via.name() + ")");
    }

    /// Runs the query and verifies who responded, because a misconfigured URL can lead to another node's agent.
    private Result checked(ProbedNode member, Supplier<Reach> query, String source) {
        try {
            Reach reach = query.get();
            return reach.cluster().equals(cluster) && reach.from().equals(member.node())
                    ? new Success(reach)
                    : new Failure(source + " responded as node " + reach.from() + " of cluster " + reach.cluster()
                            + ": correct its advertised_url");
        } catch (CommandFailed e) {
            return new Failure(e.line());
        }
    }

    private static Map<NodeId, List<Result>> runAll(Map<NodeId, List<Supplier<Result>>> queries) {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Map<NodeId, List<CompletableFuture<Result>>> futures = new LinkedHashMap<>();
            queries.forEach((node, all) -> futures.put(
                    node,
                    all.stream()
                            .map(query -> CompletableFuture.supplyAsync(query, threads))
                            .toList()));
            Map<NodeId, List<Result>> results = new LinkedHashMap<>();
            futures.forEach((node, all) ->
                    results.put(node, all.stream().map(CompletableFuture::join).toList()));
            return results;
        }
    }

    private static List<Result> concat(List<Result> some, List<Result> more) {
        List<Result> all = new ArrayList<>(some);
        all.addAll(more);
        return all;
    }

    private List<ConnectivityResult> cells(Map<NodeId, List<Result>> results) {
        return members.stream()
                .flatMap(from -> members.stream()
                        .map(to -> results.getOrDefault(from.node(), List.of()).stream()
                                .map(one -> cell(from, to, one))
                                .reduce(ConnectivityResult::better)
                                .orElseThrow()))
                .toList();
    }

    private static ConnectivityResult cell(ProbedNode from, ProbedNode to, Result results) {
        return switch (results) {
            case Success(Reach reach) -> ConnectivityResult.of(reach, to.node());
            case Failure(String reason) -> ConnectivityResult.unknown(from.node(), to.node(), reason);
        };
    }
}
