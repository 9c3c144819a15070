package io.pgbaton.fleet.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.RequestStatus;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.plan.ServiceKind;
import io.pgbaton.fleet.process.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/// A client for the REST API of the failover service.
public final class FailoverApi {

    private static final Duration ARMING_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final JsonHttpClient http;

    public FailoverApi(OperatorLogin login) {
        this(new JsonHttpClient(ServiceKind.FAILOVER.url(login.plan()), login));
    }

    private FailoverApi(JsonHttpClient http) {
        this.http = http;
    }

    /// Returns a client for one specific instance.
    public static FailoverApi of(ServiceInstance service, OperatorLogin login) {
        return new FailoverApi(new JsonHttpClient(service.url(login.plan()), login));
    }

    private record Ownership(List<Integer> deciding) {}

    private record RequestBody(String by, boolean dryRun, Request.Wish wish) {}

    /// Returns the partitions that this instance owns.
    public List<Integer> deciding() {
        return http.get("/api/v1/ownership", Ownership.class).deciding();
    }

    /// Returns the current view of `cluster`.
    public ClusterView view(String cluster) {
        return http.get("/api/v1/clusters/" + cluster + "/view", ClusterView.class);
    }

    /// Whether `cluster` has a primary whose promotion the service has confirmed. False if the service does not
    /// respond.
    public boolean isSteady(ClusterPlan cluster) {
        try {
            return view(cluster.name()).phase() instanceof Phase.Steady;
        } catch (FleetException _) {
            return false;
        }
    }

    /// Whether automatic failover of `cluster` is armed: every standby that may be promoted is electable, the
    /// primary has acknowledged that, and every witness has a vote. False if the service does not respond.
    public boolean isArmed(ClusterPlan cluster) {
        try {
            JsonNode json = http.get("/api/v1/clusters/" + cluster.name() + "/view", JsonNode.class);
            return isArmed(cluster, JsonCodec.mapper().convertValue(json, ClusterView.class), json.at("/policy/lease"));
        } catch (FleetException _) {
            return false;
        }
    }

    /// `lease` is missing in the views of versions without a grace period.
    private static boolean isArmed(ClusterPlan cluster, ClusterView view, JsonNode lease) {
        List<ClusterView.Member> candidates = view.members().stream()
                .filter(member -> member.profile().kind() == NodeProfile.Kind.SERVER)
                .filter(member -> !view.isPrimary(member.node())
                        && member.profile().election().priority() > 0)
                .toList();
        return view.phase() instanceof Phase.Steady
                && cluster.members().stream()
                        .allMatch(node -> view.member(new NodeId(node.number())).isPresent())
                && candidates.stream().allMatch(ClusterView.Member::electable)
                && (candidates.isEmpty() || !lease.path("standalone").asBoolean())
                && (lease.isMissingNode()
                        || lease.path("witnesses").size() >= cluster.witnesses().size());
    }

    /// Prepares `cluster` for its next failover as an operator would: acknowledges the last one, which lifts
    /// `minimum-failover-interval`, and waits until automatic failover is armed.
    public void rearm(ClusterPlan cluster) {
        if (!Deadline.in(ARMING_TIMEOUT)
                .pollingEvery(POLL_INTERVAL)
                .await(() -> acknowledge(cluster.name()) && isArmed(cluster))) {
            throw new FleetException("Automatic failover of " + cluster.name() + " was not armed within "
                    + ARMING_TIMEOUT.toSeconds() + " s. Current view: " + view(cluster.name()));
        }
    }

    /// Acknowledges the last failover of `cluster`, if necessary. Returns false if the caller should retry.
    public boolean acknowledge(String cluster) {
        try {
            if (isAcknowledged(cluster)) {
                return true;
            }
            submit(cluster, new Request.Acknowledge());
            return Deadline.in(REQUEST_TIMEOUT).pollingEvery(POLL_INTERVAL).await(() -> isAcknowledged(cluster));
        } catch (FleetException _) {
            return false;
        }
    }

    private boolean isAcknowledged(String cluster) {
        return view(cluster)
                .policy()
                .failedOver()
                .filter(last -> !last.acknowledged())
                .isEmpty();
    }

    /// Returns the explanations of the latest decisions about `cluster`, newest first.
    public List<Explanation> explanations(String cluster) {
        return List.of(http.get("/api/v1/clusters/" + cluster + "/explanations", Explanation[].class));
    }

    /// Returns how many records this instance has rejected for a missing or invalid signature since it started.
    public long refusedRecords() {
        return Math.round(new MetricsSnapshot(http.text("/metrics")).sum("pgbaton_signatures_refused_total"));
    }

    public boolean isReady() {
        return http.respondsOk("/q/health/ready");
    }

    public RequestStatus submit(String cluster, Request.Wish wish) {
        return submit(cluster, new RequestBody("sandbox", false, wish));
    }

    private RequestStatus submit(String cluster, RequestBody body) {
        return http.post("/api/v1/clusters/" + cluster + "/requests", body, RequestStatus.class);
    }

    /// Whether a dry run of `wish` succeeds.
    public boolean isFeasible(String cluster, Request.Wish wish) {
        return dryRun(cluster, wish).state() == RequestStatus.State.DONE;
    }

    public RequestStatus dryRun(String cluster, Request.Wish wish) {
        return submit(cluster, new RequestBody("sandbox", true, wish));
    }

    /// Requests a switchover to the standby that the service selects, and waits for it to complete.
    public void switchOver(String cluster, Duration timeout) {
        RequestStatus submitted = submit(cluster, new Request.Switchover(null));
        if (!Deadline.in(timeout).await(() -> status(submitted).state() != RequestStatus.State.RUNNING)) {
            throw new FleetException("The switchover did not complete within " + timeout.toSeconds() + " s");
        }
        RequestStatus result = status(submitted);
        if (result.state() != RequestStatus.State.DONE) {
            throw new FleetException("The switchover ended in state " + result.state() + ": "
                    + result.steps().stream().map(RequestStatus.Step::text).collect(Collectors.joining("; ")));
        }
    }

    public RequestStatus status(RequestStatus request) {
        return http.get("/api/v1/requests/" + request.id(), RequestStatus.class);
    }
}
