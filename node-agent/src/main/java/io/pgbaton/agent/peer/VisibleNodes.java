package io.pgbaton.agent.peer;

import io.pgbaton.agent.moves.ValidationCommand;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Counts the agents of this cluster that currently respond.
public final class VisibleNodes {

    private static final Duration PATIENCE = Duration.ofMillis(500);

    private final PeerHttp http;

    public VisibleNodes(PeerHttp http) {
        this.http = http;
    }

    /// Counts the responding nodes that share this node's upstream, including this node.
    public int visible(ClusterView view, NodeId me) {
        List<CompletableFuture<Integer>> asked = ValidationCommand.sharing(view, me).stream()
                .filter(member -> !member.node().equals(me))
                .flatMap(member -> PeerHttp.page(member, "/liveness").stream())
                .map(this::answers)
                .toList();
        return 1 + asked.stream().mapToInt(CompletableFuture::join).sum();
    }

    private CompletableFuture<Integer> answers(PeerHttp.Page page) {
        return CompletableFuture.supplyAsync(() -> isThere(page) ? 1 : 0, Thread::startVirtualThread)
                .completeOnTimeout(0, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    }

    private boolean isThere(PeerHttp.Page page) {
        try {
            return http.ask(page, PATIENCE).status() == 200;
        } catch (IOException e) {
            return false;
        }
    }
}
