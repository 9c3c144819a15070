package io.pgbaton.agent.kafka;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.request.Request;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Requests the current view from the failover service while the decision log has none although this node has
/// joined a term (rule O5). The node remains fenced until the view arrives.
final class ViewRequester {

    private static final Logger LOG = LoggerFactory.getLogger(ViewRequester.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);

    private final AgentConfig.Node node;
    private final BooleanSupplier isMissing;
    private final Consumer<Request> requests;
    private final Clock clock;
    private Instant nextRequest = Instant.MIN;

    ViewRequester(AgentConfig.Node node, BooleanSupplier isMissing, Consumer<Request> requests, Clock clock) {
        this.node = node;
        this.isMissing = isMissing;
        this.requests = requests;
        this.clock = clock;
    }

    void requestIfMissing() {
        Instant now = clock.instant();
        if (now.isBefore(nextRequest) || !isMissing.getAsBoolean()) {
            return;
        }
        nextRequest = now.plus(RETRY_INTERVAL);
        LOG.warn("The decision log has no view of this cluster; requesting one from the failover service");
        requests.accept(new Request(
                new RequestId(UUID.randomUUID().toString()),
                node.cluster(),
                new Request.Asked("agent of " + node.name(), now, false),
                new Request.RepeatView(node.id())));
    }
}
