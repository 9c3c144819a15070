package io.pgbaton.notifier.receiver.integration;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.httpclient.HttpAddress;
import io.pgbaton.notifier.httpclient.PostRequest;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.message.EventMessage;
import io.pgbaton.notifier.receiver.AcknowledgementWebhook;
import io.pgbaton.notifier.receiver.CallbackSignature;
import io.pgbaton.notifier.receiver.HttpReceiver;
import io.pgbaton.notifier.receiver.Secret;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A PagerDuty service, accessed through Events API v2. The incident key is the deduplication key, so a
/// resolution finds its alert. One-off events are sent as change events, because nothing would resolve their
/// alert.
///
/// @param webhookKeys the secrets that sign PagerDuty's webhooks; empty if webhooks are not configured
public record PagerDuty(String name, HttpAddress address, Secret routingKey, List<Secret> webhookKeys)
        implements HttpReceiver, AcknowledgementWebhook {

    static final String DEFAULT_URL = "https://events.pagerduty.com";
    private static final int MAX_SUMMARY_LENGTH = 1024;
    private static final int MAX_DETAILS = 40;
    private static final int MAX_DETAIL_LENGTH = 1000;
    private static final int MAX_NAME_LENGTH = 80;
    /// PagerDuty retries for hours. Anything older is treated as a replay.
    private static final Duration MAX_CALLBACK_AGE = Duration.ofDays(1);

    private static final Pattern KEY_IN_TITLE = Pattern.compile(".*\\[pgbaton (.+?)]", Pattern.DOTALL);

    public PagerDuty {
        webhookKeys = List.copyOf(webhookKeys);
    }

    @Override
    public ReceiverId target() {
        return new ReceiverId("pagerduty", name);
    }

    @Override
    public PostRequest post(MessageContext context) {
        Notice notice = context.notice();

        return notice.transition() == IncidentTransition.PASSES
                ? PostRequest.json(address.at("/v2/change/enqueue"), change(context))
                : PostRequest.json(address.at("/v2/enqueue"), alert(context));
    }

    /// Handles a v3 webhook. The signature covers only the body, so the timestamp in the body is used to reject
    /// replays.
    @Override
    public CallbackResult handle(Callback call, Instant now) {
        if (!new CallbackSignature("v1", call.header().apply("X-PagerDuty-Signature"))
                .verify(webhookKeys, call.body())) {
            return new InvalidSignature();
        }
        try {
            JsonNode event = JsonCodec.mapper().readTree(call.body()).path("event");
            Instant at = Instant.parse(event.path("occurred_at").asText());
            if (Duration.between(at, now).abs().compareTo(MAX_CALLBACK_AGE) > 0) {
                return new InvalidSignature();
            }
            String incident = incidentKey(event.path("data"));
            if (!event.path("event_type").asText().equals("incident.acknowledged") || incident.isEmpty()) {
                return new Ignored();
            }
            String by =
                    PrintableText.shortened(event.path("agent").path("summary").asText("somebody"), MAX_NAME_LENGTH);
            return new Acknowledged(incident, by + " by PagerDuty", at);
        } catch (JsonProcessingException | DateTimeException e) {
            return new Ignored();
        }
    }

    /// An incident that PagerDuty created from an alert has no key. Its title is the alert's summary, which ends
    /// with the key.
    private static String incidentKey(JsonNode incident) {
        String key = incident.path("incident_key").asText("");
        Matcher title = KEY_IN_TITLE.matcher(incident.path("title").asText(""));
        return !key.contains("/") && title.lookingAt() ? title.group(1) : key;
    }

    private Map<String, Object> alert(MessageContext context) {
        Notice notice = context.notice();
        Map<String, Object> alert = new LinkedHashMap<>();
        alert.put("routing_key", routingKey.text());
        alert.put("event_action", action(notice.transition()));
        alert.put("dedup_key", notice.key().text());
        if (action(notice.transition()).equals("trigger")) {
            alert.put("client", "pgbaton");
            context.runbook()
                    .url()
                    .ifPresent(url -> alert.put("links", List.of(Map.of("href", url.toString(), "text", "Runbook"))));
            context.link().ifPresent(page -> alert.put("client_url", page.toString()));
            Map<String, Object> payload = payload(context);
            payload.put(
                    "summary",
                    payload.get("summary") + " [pgbaton " + notice.key().text() + "]");
            payload.put("severity", EventMessage.level(notice.severity()));
            payload.put("component", "postgresql");
            payload.put("group", notice.event().cluster().name());
            payload.put("class", notice.key().what());
            alert.put("payload", payload);
        }
        return alert;
    }

    private static String action(IncidentTransition turn) {
        return switch (turn) {
            case OPENS, UPDATES, ESCALATES, PASSES -> "trigger";
            case ACKNOWLEDGES -> "acknowledge";
            case RESOLVES -> "resolve";
        };
    }

    private Map<String, Object> change(MessageContext context) {
        Map<String, Object> change = new LinkedHashMap<>();
        change.put("routing_key", routingKey.text());
        change.put("payload", payload(context));
        context.link()
                .ifPresent(page -> change.put("links", List.of(Map.of("href", page.toString(), "text", "pgbaton"))));
        return change;
    }

    private static Map<String, Object> payload(MessageContext context) {
        Notice notice = context.notice();
        EventMessage text = EventMessage.of(notice.event());
        Map<String, Object> payload = new LinkedHashMap<>();
        payload.put("summary", PrintableText.shortened(text.title(), MAX_SUMMARY_LENGTH));
        payload.put("source", notice.event().cluster().name());
        payload.put("timestamp", notice.event().at().toString());
        Map<String, String> details = text.shortened(MAX_DETAILS, MAX_DETAIL_LENGTH);
        details.put("What happened", text.sentence());
        details.put("Runbook", context.runbook().text());
        payload.put("custom_details", details);
        return payload;
    }
}
