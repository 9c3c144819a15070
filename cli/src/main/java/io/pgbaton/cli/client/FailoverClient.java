package io.pgbaton.cli.client;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.fleet.WhatIf;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.RequestStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Client for the failover service: cluster views and operator requests.
public final class FailoverClient {

    private final ServiceClient service;

    public FailoverClient(ServiceAddresses addresses, ServiceLogin login) {
        this.service = new ServiceClient(addresses, login);
    }

    /// The body of `POST /api/v1/clusters/{cluster}/requests`.
    public record Ask(RequestId id, String by, boolean dryRun, Request.Wish wish) {}

    public RequestStatus ask(ClusterId cluster, Ask ask) {
        return service.post("/api/v1/clusters/" + cluster + "/requests", ask)
                .orRefusal()
                .as(RequestStatus.class);
    }

    /// Returns empty if the service does not know the request, as when it is still replaying its topics after a
    /// restart.
    public Optional<RequestStatus> status(RequestId id) {
        ServiceResponse answer = service.get("/api/v1/requests/" + id);
        return answer.status() == 404
                ? Optional.empty()
                : Optional.of(answer.orRefusal().as(RequestStatus.class));
    }

    /// Kafka problems and safety warnings, one line each.
    public record BusReport(List<String> problems, List<String> warnings) {

        public BusReport {
            // Older services omit these fields.
            problems = List.copyOf(Objects.requireNonNullElse(problems, List.of()));
            warnings = List.copyOf(Objects.requireNonNullElse(warnings, List.of()));
        }
    }

    /// Returns an empty report if the service does not provide one.
    public BusReport bus() {
        ServiceResponse answer = service.get("/api/v1/ownership");
        return answer.isGood() ? answer.as(BusReport.class) : new BusReport(List.of(), List.of());
    }

    /// Returns the explanations of recent decisions about a cluster.
    public List<Explanation> explanations(ClusterId cluster) {
        return List.of(service.get("/api/v1/clusters/" + cluster + "/explanations")
                .orRefusal()
                .as(Explanation[].class));
    }

    /// Predicts what would happen if `node` failed now.
    public WhatIf whatIf(ClusterId cluster, NodeId node) {
        return service.get("/api/v1/clusters/" + cluster + "/what-if?node=" + node)
                .orRefusal()
                .as(WhatIf.class);
    }

    public ClusterView view(ClusterId cluster) {
        return viewIn(answerOn(cluster));
    }

    /// Returns the views, and an error entry for each cluster that is unknown or unreadable. Fails if the service
    /// is unreachable.
    public PartialList<ClusterView> views(List<ClusterId> clusters) {
        List<ClusterView> all = new ArrayList<>();
        List<PartialList.Odd> odd = new ArrayList<>();
        for (ClusterId cluster : clusters) {
            ServiceResponse answer = answerOn(cluster);
            try {
                all.add(viewIn(answer));
            } catch (CommandFailed e) {
                odd.add(new PartialList.Odd(cluster.name(), e.line()));
            }
        }
        return new PartialList<>(all, odd);
    }

    private ServiceResponse answerOn(ClusterId cluster) {
        return service.get("/api/v1/clusters/" + cluster + "/view");
    }

    private static ClusterView viewIn(ServiceResponse answer) {
        return answer.orRefusal().as(ClusterView.class);
    }
}
