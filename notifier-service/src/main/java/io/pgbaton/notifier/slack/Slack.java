package io.pgbaton.notifier.slack;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.notifier.answering.Answering;
import io.pgbaton.notifier.answering.CallSignature;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.endpoint.HttpEndpoint;
import io.pgbaton.notifier.endpoint.Secret;
import io.pgbaton.notifier.incident.IncidentKind;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incident.Turn;
import io.pgbaton.notifier.post.HttpAddress;
import io.pgbaton.notifier.post.Post;
import io.pgbaton.notifier.wording.Wording;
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
public record Slack(String name, HttpAddress address, List<Secret> signingKeys) implements HttpEndpoint, Answering {

    private static final int LONGEST_HEADER = 150;
    /// Slack allows 3,000 characters, and escaping can expand one character to five.
    private static final int LONGEST_SECTION = 2_900;
    private static final int MOST_FIELDS = 10;
    private static final int LONGEST_FIELD = 300;
    private static final int LONGEST_NAME = 80;
    private static final String TAKE_ON = "take_on";
    private static final String PAYLOAD = "payload=";
    /// Slack recommends rejecting older requests as replays.
    private static final Duration OLDEST_CALL = Duration.ofMinutes(5);

    public Slack {
        signingKeys = List.copyOf(signingKeys);
    }

    @Override
    public Target target() {
        return new Target("slack", name);
    }

    @Override
    public Post post(Telling telling) {
        Wording said = Wording.of(telling.delivery().event());
        List<Object> blocks = new ArrayList<>();
        blocks.add(Map.of(
                "type",
                "header",
                "text",
                Map.of("type", "plain_text", "text", PrintableText.shortened(said.title(), LONGEST_HEADER))));
        blocks.add(Map.of("type", "section", "text", markdown(escaped(said.sentence(), LONGEST_SECTION))));
        blocks.add(Map.of(
                "type",
                "section",
                "fields",
                said.shortened(MOST_FIELDS, LONGEST_FIELD).entrySet().stream()
                        .map(fact -> markdown("*" + escaped(fact.getKey(), LONGEST_FIELD) + "*\n"
                                + escaped(fact.getValue(), LONGEST_FIELD)))
                        .toList()));
        if (!signingKeys.isEmpty() && isToBeTakenOn(telling.notice())) {
            blocks.add(Map.of("type", "actions", "elements", List.of(button(telling.notice()))));
        }
        telling.link()
                .ifPresent(page -> blocks.add(
                        Map.of("type", "context", "elements", List.of(markdown("<" + page + "|View in pgbaton>")))));
        Map<String, Object> message = new LinkedHashMap<>();
        // Fallback for push notifications and clients that cannot render blocks.
        message.put("text", escaped(said.title(), LONGEST_SECTION));
        message.put("blocks", blocks);
        return Post.json(address, message);
    }

    private static boolean isToBeTakenOn(Notice notice) {
        return switch (notice.turn()) {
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
                TAKE_ON,
                "value",
                notice.incident().isEmpty() ? notice.key().text() : notice.incident(),
                "text",
                Map.of("type", "plain_text", "text", notice.turn() == Turn.RESOLVES ? "Acknowledge failover" : "Acknowledge"));
    }

    /// Handles a button click, which Slack sends as a form with one JSON field.
    @Override
    public Heard hear(Call call, Instant now) {
        String time = call.header().apply("X-Slack-Request-Timestamp");
        String signed = "v0:" + time + ":" + call.body();
        boolean isNow = time.matches("\\d{1,12}")
                && Duration.between(Instant.ofEpochSecond(Long.parseLong(time)), now)
                                .abs()
                                .compareTo(OLDEST_CALL)
                        <= 0;
        if (!isNow || !new CallSignature("v0", call.header().apply("X-Slack-Signature")).isBy(signingKeys, signed)) {
            return new Stranger();
        }
        try {
            String json = URLDecoder.decode(
                    call.body().startsWith(PAYLOAD) ? call.body().substring(PAYLOAD.length()) : "",
                    StandardCharsets.UTF_8);
            JsonNode payload = JsonCodec.mapper().readTree(json);
            JsonNode action = payload.path("actions").path(0);
            String incident = action.path("value").asText();
            if (!action.path("action_id").asText().equals(TAKE_ON) || incident.isEmpty()) {
                return new Nothing();
            }
            JsonNode user = payload.path("user");
            String name = user.path("username").asText(user.path("name").asText("unknown user"));
            return new TakenOn(incident, PrintableText.shortened(name, LONGEST_NAME) + " via Slack", now);
        } catch (JsonProcessingException | IllegalArgumentException e) {
            return new Nothing();
        }
    }

    private static Map<String, String> markdown(String text) {
        return Map.of("type", "mrkdwn", "text", text);
    }

    /// Escapes the three characters that Slack requires, truncating so that the escaped text fits.
    private static String escaped(String text, int longest) {
        int room = longest;
        String escaped = escaped(PrintableText.shortened(text, room));
        while (escaped.length() > longest) {
            room = Math.max(2, room * longest / escaped.length() - 1);
            escaped = escaped(PrintableText.shortened(text, room));
        }
        return escaped;
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
