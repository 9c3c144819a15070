package io.pgbaton.agent.peer;

import io.pgbaton.agent.decide.ValidationCommand;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Counts the agents of this cluster that currently respond.
public record VisibleNodes(PeerHttp http) {

    private static final Duration TIMEOUT = Duration.ofMillis(500);

    /// Counts the responding nodes that share this node's upstream, including this node.
    public int visible(ClusterView view, NodeId self) {
        List<CompletableFuture<Integer>> probes = ValidationCommand.siblings(view, self).stream()
                .filter(member -> !member.node().equals(self))
                .flatMap(member -> PeerHttp.endpoint(member, "/liveness").stream())
                .map(this::probe)
                .toList();
        return 1 + probes.stream().mapToInt(CompletableFuture::join).sum();
    }

    private CompletableFuture<Integer> probe(PeerHttp.Endpoint endpoint) {
        return CompletableFuture.supplyAsync(() -> isAlive(endpoint) ? 1 : 0, Thread::startVirtualThread)
                .completeOnTimeout(0, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private boolean isAlive(PeerHttp.Endpoint endpoint) {
        try {
            return http.getPooled(endpoint, TIMEOUT).status() == 200;
        } catch (IOException e) {
            return false;
        }
    }
}
