package io.pgbaton.cli.client;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.fleet.ClusterAccess;
import io.pgbaton.contracts.fleet.ClusterConfiguration;
import io.pgbaton.contracts.fleet.FleetSelector;
import io.pgbaton.contracts.fleet.OperationRequest;
import io.pgbaton.contracts.fleet.WhatIf;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.operation.OperationStatus;
import io.pgbaton.contracts.operation.Place;
import io.pgbaton.contracts.policy.EffectivePolicy;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.RequestStatus;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Client for the failover service: cluster views and operator requests.
public final class FailoverClient {

    private final ServiceClient service;

    public FailoverClient(ServiceAddresses addresses, ServiceLogin login) {
        this.service = new ServiceClient(addresses, login);
    }

    public void requireReady() {
        service.requireReady();
    }

    /// The body of `POST /api/v1/clusters/{cluster}/requests`.
    public record Submission(RequestId id, String by, boolean dryRun, Request.Wish wish) {}

    public RequestStatus submit(ClusterId cluster, Submission submission) {
        return service.post("/api/v1/clusters/" + cluster + "/requests", submission, RequestStatus.class);
    }

    /// Returns empty if the service does not know the request, as when it is still replaying its topics after a
    /// restart.
    public Optional<RequestStatus> status(RequestId id) {
        return service.find("/api/v1/requests/" + id, RequestStatus.class);
    }

    /// Starts an operation unless it is a dry run, and returns its plan.
    public OperationStatus start(OperationRequest request) {
        return service.post("/api/v1/operations", request, OperationStatus.class);
    }

    /// Returns empty if the service does not know the operation, as just after its start.
    public Optional<OperationStatus> operation(RequestId id) {
        return service.find("/api/v1/operations/" + id, OperationStatus.class);
    }

    public List<OperationStatus> operations() {
        return List.of(service.get("/api/v1/operations", OperationStatus[].class));
    }

    public RequestStatus signal(RequestId operation, OperationControl.Signal signal, String by) {
        return service.post(
                "/api/v1/operations/" + operation + "/signals",
                Map.of(
                        "signal",
                        signal.word(),
                        "by",
                        by,
                        "id",
                        UUID.randomUUID().toString()),
                RequestStatus.class);
    }

    public List<ClusterConfiguration> parameters(FleetSelector selector) {
        return List.of(service.get("/api/v1/parameters" + query(selector), ClusterConfiguration[].class));
    }

    public List<ClusterAccess> access(FleetSelector selector) {
        return List.of(service.get("/api/v1/hba" + query(selector), ClusterAccess[].class));
    }

    public List<EffectivePolicy> policies(FleetSelector selector) {
        return List.of(service.get("/api/v1/policies" + query(selector), EffectivePolicy[].class));
    }

    private static String query(FleetSelector selector) {
        Place place = selector.place();
        String labels =
                selector.labels().entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
        return "?name=" + String.join(",", selector.patterns()) + parameter("labels", labels)
                + (place == null ? "" : parameter("location", place.location()) + parameter("host", place.host()));
    }

    private static String parameter(String name, @Nullable String value) {
        return value == null || value.isEmpty()
                ? ""
                : "&" + name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    /// Kafka problems and safety warnings, one line each.
    public record KafkaReport(List<String> problems, List<String> warnings) {

        public KafkaReport {
            // Older services omit these fields.
            problems = List.copyOf(Objects.requireNonNullElse(problems, List.of()));
            warnings = List.copyOf(Objects.requireNonNullElse(warnings, List.of()));
        }
    }

    /// Returns an empty report if the service does not provide one.
    public KafkaReport kafkaReport() {
        ServiceResponse response = service.get("/api/v1/ownership");
        return response.isSuccess() ? response.as(KafkaReport.class) : new KafkaReport(List.of(), List.of());
    }

    public KafkaReport requiredKafkaReport() {
        return service.get("/api/v1/ownership", KafkaReport.class);
    }

    /// Returns the explanations of recent decisions about a cluster.
    public List<Explanation> explanations(ClusterId cluster) {
        return List.of(service.get("/api/v1/clusters/" + cluster + "/explanations", Explanation[].class));
    }

    /// Predicts what would happen if `node` failed now.
    public WhatIf whatIf(ClusterId cluster, NodeId node) {
        return service.get("/api/v1/clusters/" + cluster + "/what-if?node=" + node, WhatIf.class);
    }

    public ClusterView view(ClusterId cluster) {
        return parseView(fetchView(cluster));
    }

    /// Returns the view of a cluster that may not be registered yet. Such a cluster is known only to the instance
    /// that reads its heartbeats.
    public ClusterView viewOrEmpty(ClusterId cluster) {
        return parseViewOrEmpty(cluster, fetchView(cluster));
    }

    /// Whether the cluster's view names a primary, which may be down. False for an unknown cluster.
    public boolean hasPrimary(ClusterId cluster) {
        return viewOrEmpty(cluster).primary().isPresent();
    }

    /// Returns the views, and an error entry for each cluster that is unknown or unreadable. Fails if the service
    /// is unreachable. An `unregistered` cluster is read as in [#viewOrEmpty].
    public PartialList<ClusterView> views(List<ClusterId> clusters, Predicate<ClusterId> unregistered) {
        List<ClusterView> all = new ArrayList<>();
        List<PartialList.Unreadable> unreadable = new ArrayList<>();
        for (ClusterId cluster : clusters) {
            ServiceResponse response = fetchView(cluster);
            try {
                all.add(unregistered.test(cluster) ? parseViewOrEmpty(cluster, response) : parseView(response));
            } catch (CommandFailed e) {
                unreadable.add(new PartialList.Unreadable(cluster.name(), e.line()));
            }
        }
        return new PartialList<>(all, unreadable);
    }

    private ServiceResponse fetchView(ClusterId cluster) {
        return service.get("/api/v1/clusters/" + cluster + "/view");
    }

    private static ClusterView parseViewOrEmpty(ClusterId cluster, ServiceResponse response) {
        return response.status() == 404 ? ClusterView.empty(cluster) : parseView(response);
    }

    private static ClusterView parseView(ServiceResponse response) {
        return response.orThrow().as(ClusterView.class);
    }
}
