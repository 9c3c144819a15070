package io.pgbaton.notifier.receiver.integration;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.httpclient.HttpAddress;
import io.pgbaton.notifier.httpclient.PostRequest;
import io.pgbaton.notifier.incident.IncidentKind;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.message.EventMessage;
import io.pgbaton.notifier.receiver.AcknowledgementWebhook;
import io.pgbaton.notifier.receiver.CallbackSignature;
import io.pgbaton.notifier.receiver.HttpReceiver;
import io.pgbaton.notifier.receiver.Secret;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A Slack channel, accessed through an incoming webhook. The URL is a secret.
///
/// @param signingKeys the signing secrets of the webhook's Slack app; if set, messages have an acknowledge button
public record Slack(String name, HttpAddress address, List<Secret> signingKeys)
        implements HttpReceiver, AcknowledgementWebhook {

    private static final int MAX_HEADER_LENGTH = 150;
    /// Slack allows 3,000 characters, and escaping can expand one character to five.
    private static final int MAX_SECTION_LENGTH = 2_900;
    private static final int MAX_FIELDS = 10;
    private static final int MAX_FIELD_LENGTH = 300;
    private static final int MAX_NAME_LENGTH = 80;
    private static final String ACKNOWLEDGE_ACTION = "take_on";
    private static final String PAYLOAD = "payload=";
    /// Slack recommends rejecting older requests as replays.
    private static final Duration MAX_CALLBACK_AGE = Duration.ofMinutes(5);

    public Slack {
        signingKeys = List.copyOf(signingKeys);
    }

    @Override
    public ReceiverId target() {
        return new ReceiverId("slack", name);
    }

    @Override
    public PostRequest post(MessageContext context) {
        EventMessage content = EventMessage.of(context.delivery().event());
        List<Object> blocks = new ArrayList<>();
        blocks.add(Map.of(
                "type",
                "header",
                "text",
                Map.of("type", "plain_text", "text", PrintableText.shortened(content.title(), MAX_HEADER_LENGTH))));
        blocks.add(Map.of("type", "section", "text", plain(content.sentence(), MAX_SECTION_LENGTH)));
        blocks.add(Map.of(
                "type",
                "section",
                "fields",
                content.shortened(MAX_FIELDS, MAX_FIELD_LENGTH).entrySet().stream()
                        .map(fact -> plain(fact.getKey() + ": " + fact.getValue(), 2 * MAX_FIELD_LENGTH))
                        .toList()));
        if (!signingKeys.isEmpty() && canBeAcknowledged(context.notice())) {
            blocks.add(Map.of("type", "actions", "elements", List.of(button(context.notice()))));
        }
        String links = context.link()
                .map(page ->
                        "<" + page + "|View in pgbaton> · <" + context.runbook().text() + "|Runbook>")
                .orElse("Runbook: `" + context.runbook().page() + "`");
        blocks.add(Map.of("type", "context", "elements", List.of(markdown(links))));
        Map<String, Object> message = new LinkedHashMap<>();
        // Fallback for push notifications and clients that cannot render blocks.
        message.put("text", escaped(content.title(), MAX_SECTION_LENGTH));
        message.put("mrkdwn", false);
        message.put("blocks", blocks);
        return PostRequest.json(address, message);
    }

    private static boolean canBeAcknowledged(Notice notice) {
        return switch (notice.transition()) {
            case OPENS, UPDATES, ESCALATES -> true;
            // Acknowledging a completed failover lets the next one start sooner.
            case RESOLVES -> notice.kind().filter(IncidentKind::isUrgent).isPresent();
            case ACKNOWLEDGES, PASSES -> false;
        };
    }

    private static Map<String, Object> button(Notice notice) {
        return Map.of(
                "type",
                "button",
                "action_id",
                ACKNOWLEDGE_ACTION,
                "value",
                notice.incident().isEmpty() ? notice.key().text() : notice.incident(),
                "text",
                Map.of(
                        "type",
                        "plain_text",
                        "text",
                        notice.transition() == IncidentTransition.RESOLVES ? "Acknowledge failover" : "Acknowledge"));
    }

    /// Handles a button click, which Slack sends as a form with one JSON field.
    @Override
    public CallbackResult handle(Callback call, Instant now) {
        String time = call.header().apply("X-Slack-Request-Timestamp");
        String signed = "v0:" + time + ":" + call.body();
        boolean isRecent = time.matches("\\d{1,12}")
                && Duration.between(Instant.ofEpochSecond(Long.parseLong(time)), now)
                                .abs()
                                .compareTo(MAX_CALLBACK_AGE)
                        <= 0;
        if (!isRecent
                || !new CallbackSignature("v0", call.header().apply("X-Slack-Signature")).verify(signingKeys, signed)) {
            return new InvalidSignature();
        }
        try {
            String json = URLDecoder.decode(
                    call.body().startsWith(PAYLOAD) ? call.body().substring(PAYLOAD.length()) : "",
                    StandardCharsets.UTF_8);
            JsonNode payload = JsonCodec.mapper().readTree(json);
            JsonNode action = payload.path("actions").path(0);
            String incident = action.path("value").asText();
            if (!action.path("action_id").asText().equals(ACKNOWLEDGE_ACTION) || incident.isEmpty()) {
                return new Ignored();
            }
            JsonNode user = payload.path("user");
            String name = user.path("username").asText(user.path("name").asText("somebody"));
            return new Acknowledged(incident, PrintableText.shortened(name, MAX_NAME_LENGTH) + " by Slack", now);
        } catch (JsonProcessingException | IllegalArgumentException e) {
            return new Ignored();
        }
    }

    /// Slack turns `@channel` and URLs in `mrkdwn` into mentions and links, even after escaping.
    private static Map<String, Object> plain(String text, int maxLength) {
        return Map.of("type", "plain_text", "text", escaped(text, maxLength), "emoji", false);
    }

    private static Map<String, String> markdown(String text) {
        return Map.of("type", "mrkdwn", "text", text);
    }

    /// Escapes the three characters that Slack requires, truncating so that the escaped text fits.
    private static String escaped(String text, int maxLength) {
        int limit = maxLength;
        String escaped = escaped(PrintableText.shortened(text, limit));
        while (escaped.length() > maxLength) {
            limit = Math.max(2, limit * maxLength / escaped.length() - 1);
            escaped = escaped(PrintableText.shortened(text, limit));
        }
        return escaped;
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
