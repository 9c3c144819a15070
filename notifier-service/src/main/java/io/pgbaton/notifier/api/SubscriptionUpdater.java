package io.pgbaton.notifier.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.MessagePreviews;
import io.pgbaton.notifier.NotifierOperations;
import io.pgbaton.notifier.config.ManagedSubscriptions;
import io.pgbaton.notifier.config.SubmittedSubscriptions;
import io.pgbaton.notifier.config.SubscriptionStore;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.service.access.AccessRequest;
import io.pgbaton.service.access.AccessVerdict;
import io.pgbaton.service.login.CurrentCaller;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Applies a change to the API-managed subscriptions, or previews it in a dry run.
@ApplicationScoped
class SubscriptionUpdater {

    private static final int PRECONDITION_REQUIRED = 428;

    private final CurrentCaller callers;

    SubscriptionUpdater(CurrentCaller callers) {
        this.callers = callers;
    }

    /// Request parameters. `by` names the user when authentication is disabled. `event` is the event type that a
    /// dry run previews.
    public static class UpdateParameters {

        @HeaderParam("If-Match")
        @Nullable
        String tag;

        @QueryParam("dryRun")
        boolean dryRun;

        @QueryParam("by")
        @DefaultValue("somebody")
        String by = "somebody";

        @QueryParam("event")
        @DefaultValue("failover_promote")
        String event = "failover_promote";
    }

    /// `edition` includes this change. `previews` is filled only in a dry run.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    record UpdateResponse(
            long edition, List<String> subscriptions, boolean dryRun, List<MessagePreviews.ReceiverPreview> previews) {}

    /// Parses the body without sanitizing it, because line breaks are significant in YAML and in templates.
    static JsonNode tree(byte[] body) {
        try {
            return Optional.ofNullable(JsonCodec.mapper().readTree(body)).orElseGet(MissingNode::getInstance);
        } catch (IOException e) {
            return MissingNode.getInstance();
        }
    }

    /// Returns the `yaml` field if present, and otherwise the body itself, since JSON is valid YAML.
    static String textIn(byte[] body) {
        JsonNode yaml = tree(body).path("yaml");
        return yaml.isTextual() ? yaml.textValue() : new String(body, StandardCharsets.UTF_8);
    }

    Response update(
            NotifierOperations operations,
            UpdateParameters parameters,
            SubmittedSubscriptions submitted,
            UnaryOperator<ManagedSubscriptions> change)
            throws DeliveryLogException, InvalidSubscriptionsException {
        Optional<EventKind> event = EventKind.named(parameters.event);
        if (event.isEmpty() || !ApiResponses.isValidUserName(parameters.by)) {
            return ApiResponses.badRequest(
                    "\"event\" must be an event type (see docs/reference/events.md) and \"by\" must be a user name");
        }
        String tag = parameters.tag == null && parameters.dryRun ? "*" : parameters.tag;
        if (tag == null) {
            return ApiResponses.error(
                    PRECONDITION_REQUIRED,
                    "An If-Match header is required to prevent lost updates. Send the ETag of GET"
                            + " /api/v1/subscriptions, or * to overwrite any edition");
        }
        Optional<OptionalLong> edition = SubscriptionsETag.read(tag);
        if (edition.isEmpty()) {
            return ApiResponses.badRequest("If-Match must be the ETag of GET /api/v1/subscriptions, or *");
        }
        Optional<Response> denied = checkAccess(parameters, submitted);
        return denied.isPresent()
                ? denied.get()
                : apply(
                        operations,
                        new SubscriptionStore.ChangeRequest(edition.get(), change, parameters.dryRun),
                        submitted,
                        parameters);
    }

    private Optional<Response> checkAccess(UpdateParameters parameters, SubmittedSubscriptions submitted) {
        AccessVerdict verdict = callers.authorize(
                new AccessRequest.Body(ClusterId.FLEET, null, parameters.dryRun),
                Map.of("subscriptions", String.join(", ", submitted.paths().keySet())));
        return switch (verdict) {
            case AccessVerdict.Allowed _ -> Optional.empty();
            case AccessVerdict.LoginNeeded _ ->
                Optional.of(ApiResponses.error(Response.Status.UNAUTHORIZED, "Authentication required"));
            case AccessVerdict.Refused(String why) -> Optional.of(ApiResponses.error(Response.Status.FORBIDDEN, why));
            case AccessVerdict.Hidden(String why) -> Optional.of(ApiResponses.notFound(why));
        };
    }

    private Response apply(
            NotifierOperations operations,
            SubscriptionStore.ChangeRequest request,
            SubmittedSubscriptions submitted,
            UpdateParameters parameters)
            throws DeliveryLogException, InvalidSubscriptionsException {
        try {
            return switch (operations.shared().change(request, callers.get().nameWithRemark(parameters.by))) {
                case SubscriptionStore.Conflict(long edition) ->
                    ApiResponses.error(
                            Response.Status.PRECONDITION_FAILED,
                            "The subscriptions were modified concurrently: the current edition is " + edition
                                    + ". Fetch them again and reapply your change");
                case SubscriptionStore.Changed changed -> {
                    List<MessagePreviews.ReceiverPreview> previews = parameters.dryRun
                            ? new MessagePreviews(
                                            changed.all(),
                                            operations.transport().clock().instant())
                                    .of(
                                            submitted.paths().keySet(),
                                            EventKind.named(parameters.event).orElse(EventKind.FAILOVER_PROMOTE))
                            : List.of();
                    long edition = changed.managed().edition();
                    yield ApiResponses.ok(new UpdateResponse(
                            edition,
                            List.copyOf(new TreeSet<>(submitted.paths().keySet())),
                            parameters.dryRun,
                            previews));
                }
            };
        } catch (InvalidSubscriptionsException e) {
            throw submitted.withSourceLocation(e);
        }
    }
}
