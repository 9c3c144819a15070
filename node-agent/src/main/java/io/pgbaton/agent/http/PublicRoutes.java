package io.pgbaton.agent.http;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.metric.MetricDialect;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.Grant;
import io.pgbaton.credentials.Identity;
import io.vertx.core.buffer.Buffer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Routes for load balancers, users and Prometheus. Health checks are public. Unless `open` is set, the other
/// routes require a fleet certificate with access to this cluster.
final class PublicRoutes implements WebRoutes {

    static final Set<String> METHODS = Set.of("GET", "HEAD", "OPTIONS");

    static final String NODE = "/api/v1/node";
    static final String REACH = "/api/v1/reach";
    static final String LIVENESS = "/liveness";

    static final String CERTIFICATE_REQUIRED =
            "This endpoint requires a client certificate from the fleet CA with access to this cluster";

    private final AgentHttp.Sources sources;
    private final StandbyLag lag;
    private final ReachabilityEndpoint reach;
    private final PrimaryCheck primary;
    private final boolean open;
    private final Set<MetricDialect> dialects;

    PublicRoutes(AgentHttp.Sources sources, StandbyLag lag, boolean open, Set<MetricDialect> dialects) {
        this.lag = lag;
        this.sources = sources;
        this.reach = new ReachabilityEndpoint(sources.reachability());
        this.primary = new PrimaryCheck(sources.nodeStatus(), sources.routing());
        this.open = open;
        this.dialects = dialects;
    }

    @Override
    public boolean mayBlock(WebRequest request) {
        return request.path().equals(REACH) || request.path().equals("/cluster") || PrimaryCheck.mayBlock(request);
    }

    @Override
    public WebResponse handle(WebRequest request) {
        if (!METHODS.contains(request.method())) {
            return WebResponse.text(405, "");
        }
        Optional<Boolean> routed;
        try {
            routed = request.path().equals(PrimaryCheck.PATH) ? Optional.of(primary.passes(request)) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return WebResponse.json(400, Map.of("error", String.valueOf(e.getMessage())));
        }
        AgentNodeStatus status = lag.status();
        boolean authorized = open
                || request.caller()
                        .filter(identity -> canView(identity, status.heartbeat().cluster()))
                        .isPresent();
        Optional<Boolean> healthy = routed.or(() -> PatroniHealth.check(status, request));
        if (healthy.isPresent()) {
            return health(status, healthy.get(), authorized);
        }
        return switch (request.path()) {
            case "/patroni", "/cluster", "/metrics", NODE, REACH ->
                authorized ? details(request, status) : WebResponse.json(403, Map.of("error", CERTIFICATE_REQUIRED));
            default -> WebResponse.json(404, Map.of("error", "No such endpoint: " + request.path()));
        };
    }

    /// Whether `identity` may view `cluster`. A node may view its own cluster, and a user the clusters in their
    /// certificate.
    static boolean canView(Identity identity, ClusterId cluster) {
        return switch (identity) {
            case Identity.Node node -> node.cluster().equals(cluster);
            case Identity.Person person ->
                AccessRole.named(person.role()).isPresent()
                        && new Grant(AccessRole.VIEWER, person.clusters()).covers(cluster);
            case Identity.Service _, Identity.Server _ -> true;
        };
    }

    private WebResponse details(WebRequest request, AgentNodeStatus status) {
        return switch (request.path()) {
            case "/patroni" -> WebResponse.json(200, PatroniResponses.patroni(status));
            case "/cluster" ->
                WebResponse.json(
                        200,
                        PatroniResponses.cluster(status, sources.reachability().members()));
            case "/metrics" ->
                WebResponse.of(
                        200,
                        Metrics.CONTENT_TYPE,
                        Buffer.buffer(Metrics.of(status, sources.kafkaMetrics().get(), dialects)));
            case REACH -> reach.handle(request);
            default -> WebResponse.json(200, status);
        };
    }

    private static WebResponse health(AgentNodeStatus status, boolean healthy, boolean authorized) {
        return WebResponse.json(
                healthy ? 200 : 503, authorized ? PatroniResponses.patroni(status) : PatroniResponses.brief(status));
    }
}
