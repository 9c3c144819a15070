package io.pgbaton.monitor.api;

import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.monitor.live.ClusterSummary;
import io.pgbaton.monitor.live.FleetSummaries;
import io.pgbaton.monitor.live.VisibleFleet;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.net.URL;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/// Serves the agents' addresses in the format of Prometheus's HTTP service discovery.
@Path("/api/v1/discovery")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Fleet")
@Blocking
public class DiscoveryResource {

    private static final Pattern URL = Pattern.compile("(https?)://([\\w.:\\[\\]-]+)/?");

    private final VisibleFleet fleet;
    private final FleetSummaries summaries;

    public record TargetGroup(List<String> targets, Map<String, String> labels) {}

    DiscoveryResource(VisibleFleet fleet, FleetSummaries summaries) {
        this.fleet = fleet;
        this.summaries = summaries;
    }

    @GET
    @Operation(
            operationId = "listAgents",
            summary = "List the agents as Prometheus targets",
            description =
                    "For `http_sd_configs`. Includes the agents that are down, in the clusters that the caller may view.")
    @APIResponse(
            responseCode = "200",
            description = "One target group for each agent",
            content = @Content(schema = @Schema(type = SchemaType.ARRAY, implementation = TargetGroup.class)))
    public Response agents(@Context HttpHeaders headers) {
        return JsonResponse.of(summaries
                        .each(fleet.visibility())
                        .flatMap(summary -> fleet.status(summary.cluster()).stream()
                                .flatMap(status -> status.nodes().stream())
                                .flatMap(node -> target(summary, node).stream()))
                        .toList())
                .to(headers);
    }

    /// Uses meta labels, because the agents' metrics already have `cluster` and `node`.
    private static Optional<TargetGroup> target(ClusterSummary cluster, NodeStatus node) {
        Matcher url = URL.matcher(node.profile().address().url());
        if (!url.matches()) {
            return Optional.empty();
        }
        Map<String, String> labels = new TreeMap<>(Map.of(
                "__scheme__",
                url.group(1),
                "__meta_pgbaton_cluster",
                cluster.cluster().name(),
                "__meta_pgbaton_node_name",
                node.profile().name(),
                "__meta_pgbaton_location",
                node.profile().election().location()));
        cluster.labels().forEach((name, value) -> labels.put("__meta_pgbaton_label_" + name, value));
        return Optional.of(new TargetGroup(List.of(url.group(2)), labels));
    }
}
