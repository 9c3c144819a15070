package io.pgbaton.agent.http;

import io.pgbaton.agent.web.WebAnswer;
import io.pgbaton.agent.web.WebRequest;
import io.pgbaton.agent.web.WebSite;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.metric.MetricDialect;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.access.AccessRole;
import io.pgbaton.credentials.access.Grant;
import io.vertx.core.buffer.Buffer;
import java.util.Map;
import java.util.Set;

/// Routes for load balancers, users and Prometheus. Health checks are public. Unless `open` is set, the other
/// routes require a fleet certificate with access to this cluster.
final class FrontPages implements WebSite {

    static final Set<String> METHODS = Set.of("GET", "HEAD", "OPTIONS");

    static final String NODE = "/api/v1/node";
    static final String REACH = "/api/v1/reach";
    static final String ALIVE = "/liveness";

    static final String FOR_WHOM =
            "This endpoint requires a client certificate from the fleet CA with access to this cluster";

    private final AgentHttp.Sources sources;
    private final ReachPage reach;
    private final boolean open;
    private final Set<MetricDialect> dialects;

    FrontPages(AgentHttp.Sources sources, boolean open, Set<MetricDialect> dialects) {
        this.sources = sources;
        this.reach = new ReachPage(sources.reachability());
        this.open = open;
        this.dialects = dialects;
    }

    @Override
    public boolean waits(WebRequest request) {
        return request.path().equals(REACH);
    }

    @Override
    public WebAnswer answer(WebRequest request) {
        if (!METHODS.contains(request.method())) {
            return WebAnswer.text(405, "");
        }
        NodePage now = sources.page().get();
        boolean all = open
                || request.caller()
                        .filter(who -> sees(who, now.heartbeat().cluster()))
                        .isPresent();
        return switch (request.path()) {
            case "/", "/primary", "/master", "/leader", "/read-write" -> health(now, PatroniHealth.isPrimary(now), all);
            case "/replica" ->
                health(
                        now,
                        PatroniHealth.isReplica(now, request.parameter("lag").orElse("")),
                        all);
            case "/read-only", "/readiness" ->
                health(now, PatroniHealth.isPrimary(now) || PatroniHealth.isReplica(now, ""), all);
            case "/health" -> health(now, PatroniHealth.isRunning(now), all);
            case ALIVE -> health(now, true, all);
            case "/patroni", "/cluster", "/metrics", NODE, REACH ->
                all ? details(request, now) : WebAnswer.json(403, Map.of("error", FOR_WHOM));
            default -> WebAnswer.json(404, Map.of("error", "No such endpoint: " + request.path()));
        };
    }

    /// Whether `identity` may view `cluster`. A node may view its own cluster, and a user the clusters in their
    /// certificate.
    static boolean sees(Identity who, ClusterId cluster) {
        return switch (who) {
            case Identity.Node node -> node.cluster().equals(cluster);
            case Identity.Person person ->
                AccessRole.named(person.role()).isPresent()
                        && new Grant(AccessRole.VIEWER, person.clusters()).covers(cluster);
            case Identity.Service _, Identity.Server _ -> true;
        };
    }

    private WebAnswer details(WebRequest request, NodePage now) {
        return switch (request.path()) {
            case "/patroni" -> WebAnswer.json(200, PatroniPages.patroni(now));
            case "/cluster" -> WebAnswer.json(200, PatroniPages.cluster(now));
            case "/metrics" ->
                WebAnswer.of(
                        200,
                        Metrics.CONTENT_TYPE,
                        Buffer.buffer(Metrics.of(now, sources.numbers().get(), dialects)));
            case REACH -> reach.answer(request);
            default -> WebAnswer.json(200, now);
        };
    }

    private static WebAnswer health(NodePage now, boolean holds, boolean all) {
        return WebAnswer.json(holds ? 200 : 503, all ? PatroniPages.patroni(now) : PatroniPages.brief(now));
    }
}
