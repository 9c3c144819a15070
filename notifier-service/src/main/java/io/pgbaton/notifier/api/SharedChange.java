package io.pgbaton.notifier.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.config.SharedSubscriptions;
import io.pgbaton.notifier.config.SubmittedText;
import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import io.pgbaton.notifier.deliverylog.LogUnavailable;
import io.pgbaton.notifier.operate.Operations;
import io.pgbaton.notifier.operate.Previews;
import io.pgbaton.notifier.shared.SharedBook;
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
class SharedChange {

    private static final int PRECONDITION_REQUIRED = 428;

    private final CurrentCaller callers;

    SharedChange(CurrentCaller callers) {
        this.callers = callers;
    }

    /// Request parameters. `by` names the user when authentication is disabled. `event` is the event type that a
    /// dry run previews.
    public static class Terms {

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
    record Done(long edition, List<String> subscriptions, boolean dryRun, List<Previews.Told> previews) {}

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

    Response make(Operations operations, Terms terms, SubmittedText sent, UnaryOperator<SharedSubscriptions> change)
            throws LogUnavailable, InvalidSubscriptions {
        Optional<EventKind> event = EventKind.named(terms.event);
        if (event.isEmpty() || !Answers.isName(terms.by)) {
            return Answers.wrong("\"event\" must be an event type (see docs/reference/events.md) and \"by\" must be a user name");
        }
        String tag = terms.tag == null && terms.dryRun ? "*" : terms.tag;
        if (tag == null) {
            return Answers.error(
                    PRECONDITION_REQUIRED,
                    "An If-Match header is required to prevent lost updates. Send the ETag of GET"
                            + " /api/v1/subscriptions, or * to overwrite any edition");
        }
        Optional<OptionalLong> edition = EditionTag.read(tag);
        if (edition.isEmpty()) {
            return Answers.wrong("If-Match must be the ETag of GET /api/v1/subscriptions, or *");
        }
        Optional<Response> denied = refusal(terms, sent);
        return denied.isPresent()
                ? denied.get()
                : answer(operations, new SharedBook.Wish(edition.get(), change, terms.dryRun), sent, terms);
    }

    private Optional<Response> refusal(Terms terms, SubmittedText sent) {
        AccessVerdict verdict = callers.mayAsk(
                new AccessRequest.Body(ClusterId.FLEET, null, terms.dryRun),
                Map.of("subscriptions", String.join(", ", sent.places().keySet())));
        return switch (verdict) {
            case AccessVerdict.Allowed _ -> Optional.empty();
            case AccessVerdict.LoginNeeded _ ->
                Optional.of(Answers.error(Response.Status.UNAUTHORIZED, "Authentication required"));
            case AccessVerdict.Refused(String why) -> Optional.of(Answers.error(Response.Status.FORBIDDEN, why));
            case AccessVerdict.Hidden(String why) -> Optional.of(Answers.missing(why));
        };
    }

    private Response answer(Operations operations, SharedBook.Wish wish, SubmittedText sent, Terms terms)
            throws LogUnavailable, InvalidSubscriptions {
        try {
            return switch (operations.shared().change(wish, callers.get().signed(terms.by))) {
                case SharedBook.Outdated(long edition) ->
                    Answers.error(
                            Response.Status.PRECONDITION_FAILED,
                            "The subscriptions were modified concurrently: the current edition is " + edition
                                    + ". Fetch them again and reapply your change");
                case SharedBook.Changed changed -> {
                    List<Previews.Told> previews = terms.dryRun
                            ? new Previews(
                                            changed.all(),
                                            operations.transport().clock().instant())
                                    .of(
                                            sent.places().keySet(),
                                            EventKind.named(terms.event).orElse(EventKind.FAILOVER_PROMOTE))
                            : List.of();
                    long edition = changed.now().edition();
                    yield Answers.good(new Done(
                            edition, List.copyOf(new TreeSet<>(sent.places().keySet())), terms.dryRun, previews));
                }
            };
        } catch (InvalidSubscriptions e) {
            throw sent.explained(e);
        }
    }
}
