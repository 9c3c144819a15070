package io.pgbaton.notifier.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.NotifierService;
import io.pgbaton.notifier.config.SharedSubscriptions;
import io.pgbaton.notifier.config.SubmittedText;
import io.pgbaton.notifier.config.Subscriptions;
import io.pgbaton.notifier.config.SubscriptionsSchema;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.operate.Operations;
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
    private final SharedChange changes;

    SubscriptionsResource(NotifierService service, SharedChange changes) {
        this.service = service;
        this.changes = changes;
    }

    /// `from` is `file` or `rest`. `subscription` is the definition of an API-managed subscription as submitted.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Listed(
            String name,
            String from,
            List<String> to,
            @Nullable ObjectNode subscription) {}

    /// `edition` is the value for `If-Match`. `complaints` lists configuration that this instance could not apply.
    record Listing(long edition, List<Listed> subscriptions, List<String> complaints) {}

    @GET
    public Response list() {
        return Answers.of(service, operations -> {
            Listing listing = listing(operations);
            byte[] answer = JsonCodec.write(listing);
            return Response.ok(answer)
                    .type(MediaType.APPLICATION_JSON)
                    .header("ETag", EditionTag.of(listing.edition(), answer))
                    .build();
        });
    }

    private static Listing listing(Operations operations) {
        Subscriptions inForce = operations.subscriptions().get();
        SharedSubscriptions shared = inForce.shared();
        List<Listed> all = inForce.routing().subscriptions().stream()
                .map(each -> new Listed(
                        each.name(),
                        shared.has(each.name()) ? "rest" : "file",
                        each.to().stream().map(Target::toString).toList(),
                        written(shared, each.name())))
                .toList();
        return new Listing(shared.edition(), all, operations.shared().watch().complaints());
    }

    private static @Nullable ObjectNode written(SharedSubscriptions shared, String name) {
        return shared.subscriptions().stream()
                .filter(each -> SharedSubscriptions.nameOf(each).equals(name))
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
        JsonNode yaml = SharedChange.tree(body).path("yaml");
        return yaml.isTextual()
                ? Answers.of(service, operations -> Answers.good(operations.check(yaml.textValue())))
                : Answers.wrong("The request body must contain the text of the file: {\"yaml\":\"…\"}");
    }

    /// Replaces all API-managed subscriptions.
    @PUT
    @Consumes(MediaType.APPLICATION_JSON)
    public Response replace(@BeanParam SharedChange.Terms terms, byte[] body) {
        return Answers.of(service, operations -> {
            SubmittedText sent = SubmittedText.all(SharedChange.textIn(body));
            return changes.make(operations, terms, sent, known -> known.replaced(sent.subscriptions()));
        });
    }

    /// Creates or replaces the subscription with this name.
    @PUT
    @Path("{name}")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response write(@PathParam("name") String name, @BeanParam SharedChange.Terms terms, byte[] body) {
        return Answers.of(service, operations -> {
            SubmittedText sent = SubmittedText.one(SharedChange.textIn(body), name);
            return changes.make(
                    operations,
                    terms,
                    sent,
                    known -> known.with(sent.subscriptions().getFirst()));
        });
    }

    @DELETE
    @Path("{name}")
    public Response remove(@PathParam("name") String name, @BeanParam SharedChange.Terms terms) {
        return Answers.of(service, operations -> {
            if (!operations.shared().watch().shared().has(name)) {
                return Answers.missing("No API-managed subscription has this name. To remove a subscription that is defined in the"
                        + " subscriptions file, edit that file");
            }
            SubmittedText gone = new SubmittedText("", Map.of(name, ""), List.of());
            return changes.make(operations, terms, gone, known -> known.without(name));
        });
    }
}
