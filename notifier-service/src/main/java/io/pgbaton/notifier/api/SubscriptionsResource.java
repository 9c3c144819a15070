package io.pgbaton.notifier.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.NotifierOperations;
import io.pgbaton.notifier.NotifierService;
import io.pgbaton.notifier.config.ManagedSubscriptions;
import io.pgbaton.notifier.config.SubmittedSubscriptions;
import io.pgbaton.notifier.config.Subscriptions;
import io.pgbaton.notifier.config.SubscriptionsSchema;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Lists all subscriptions and edits the API-managed ones. Subscriptions from the file are read-only here.
@Path("/api/v1/subscriptions")
@Blocking
public class SubscriptionsResource {

    private final NotifierService service;
    private final SubscriptionUpdater changes;

    SubscriptionsResource(NotifierService service, SubscriptionUpdater changes) {
        this.service = service;
        this.changes = changes;
    }

    /// `from` is `file` or `rest`. `subscription` is the definition of an API-managed subscription as submitted.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record SubscriptionEntry(
            String name,
            String from,
            List<String> to,
            @Nullable ObjectNode subscription) {}

    /// `edition` is the value for `If-Match`. `complaints` lists configuration that this instance could not apply.
    record Listing(long edition, List<SubscriptionEntry> subscriptions, List<String> complaints) {}

    @GET
    public Response list() {
        return ApiResponses.of(service, operations -> {
            Listing listing = listing(operations);
            byte[] body = JsonCodec.write(listing);
            return Response.ok(body)
                    .type(MediaType.APPLICATION_JSON)
                    .header("ETag", SubscriptionsETag.of(listing.edition(), body))
                    .build();
        });
    }

    private static Listing listing(NotifierOperations operations) {
        Subscriptions current = operations.subscriptions().get();
        ManagedSubscriptions shared = current.shared();
        List<SubscriptionEntry> all = current.routing().subscriptions().stream()
                .map(each -> new SubscriptionEntry(
                        each.name(),
                        shared.has(each.name()) ? "rest" : "file",
                        each.to().stream().map(ReceiverId::toString).toList(),
                        definition(shared, each.name())))
                .toList();
        return new Listing(shared.edition(), all, operations.shared().reloader().errors());
    }

    private static @Nullable ObjectNode definition(ManagedSubscriptions shared, String name) {
        return shared.subscriptions().stream()
                .filter(each -> ManagedSubscriptions.nameOf(each).equals(name))
                .findFirst()
                .orElse(null);
    }

    @GET
    @Path("schema")
    public Response schema() {
        return Response.ok(SubscriptionsSchema.text())
                .type(MediaType.APPLICATION_JSON)
                .build();
    }

    /// Validates a complete subscriptions file.
    @POST
    @Path("check")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response check(byte[] body) {
        JsonNode yaml = SubscriptionUpdater.tree(body).path("yaml");
        return yaml.isTextual()
                ? ApiResponses.of(service, operations -> ApiResponses.ok(operations.check(yaml.textValue())))
                : ApiResponses.badRequest("The request body must contain the text of the file: {\"yaml\":\"…\"}");
    }

    /// Replaces all API-managed subscriptions.
    @PUT
    @Consumes(MediaType.APPLICATION_JSON)
    public Response replace(@BeanParam SubscriptionUpdater.UpdateParameters terms, byte[] body) {
        return ApiResponses.of(service, operations -> {
            SubmittedSubscriptions submitted = SubmittedSubscriptions.all(SubscriptionUpdater.textIn(body));
            return changes.update(
                    operations, terms, submitted, existing -> existing.replaced(submitted.subscriptions()));
        });
    }

    /// Creates or replaces the subscription with this name.
    @PUT
    @Path("{name}")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response write(
            @PathParam("name") String name, @BeanParam SubscriptionUpdater.UpdateParameters terms, byte[] body) {
        return ApiResponses.of(service, operations -> {
            SubmittedSubscriptions submitted = SubmittedSubscriptions.one(SubscriptionUpdater.textIn(body), name);
            return changes.update(
                    operations,
                    terms,
                    submitted,
                    existing -> existing.with(submitted.subscriptions().getFirst()));
        });
    }

    @DELETE
    @Path("{name}")
    public Response remove(@PathParam("name") String name, @BeanParam SubscriptionUpdater.UpdateParameters terms) {
        return ApiResponses.of(service, operations -> {
            if (!operations.shared().reloader().shared().has(name)) {
                return ApiResponses.notFound(
                        "No API-managed subscription has this name. To remove a subscription that is defined in the"
                                + " subscriptions file, edit that file");
            }
            SubmittedSubscriptions removed = new SubmittedSubscriptions("", Map.of(name, ""), List.of());
            return changes.update(operations, terms, removed, existing -> existing.without(name));
        });
    }
}
