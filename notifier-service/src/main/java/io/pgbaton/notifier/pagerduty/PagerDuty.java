package io.pgbaton.notifier.pagerduty;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.notifier.answering.Answering;
import io.pgbaton.notifier.answering.CallSignature;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.endpoint.HttpEndpoint;
import io.pgbaton.notifier.endpoint.Secret;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incident.Turn;
import io.pgbaton.notifier.post.HttpAddress;
import io.pgbaton.notifier.post.Post;
import io.pgbaton.notifier.wording.Wording;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A PagerDuty service, accessed through Events API v2. The incident key is the deduplication key, so a resolution
/// finds its alert. One-off events below warning severity are sent as change events, which do not page.
///
/// @param webhookKeys the secrets that sign PagerDuty's webhooks; empty if webhooks are not configured
public record PagerDuty(String name, HttpAddress address, Secret routingKey, List<Secret> webhookKeys)
        implements HttpEndpoint, Answering {

    static final String USUAL_SERVER = "https://events.pagerduty.com";
    private static final int LONGEST_SUMMARY = 1024;
    private static final int MOST_DETAILS = 40;
    private static final int LONGEST_DETAIL = 1000;
    private static final int LONGEST_NAME = 80;
    /// PagerDuty retries for hours. Anything older is treated as a replay.
    private static final Duration OLDEST_CALL = Duration.ofDays(1);

    public PagerDuty {
        webhookKeys = List.copyOf(webhookKeys);
    }

    @Override
    public Target target() {
        return new Target("pagerduty", name);
    }

    @Override
    public Post post(Telling telling) {
        Notice notice = telling.notice();
        boolean worries = notice.severity().compareTo(Severity.WARNING) >= 0;
        return notice.turn() == Turn.PASSES && !worries
                ? Post.json(address.at("/v2/change/enqueue"), change(telling))
                : Post.json(address.at("/v2/enqueue"), alert(telling));
    }

    /// Handles a v3 webhook. The signature covers only the body, so the timestamp in the body is used to reject
    /// replays.
    @Override
    public Heard hear(Call call, Instant now) {
        if (!new CallSignature("v1", call.header().apply("X-PagerDuty-Signature")).isBy(webhookKeys, call.body())) {
            return new Stranger();
        }
        try {
            JsonNode event = JsonCodec.mapper().readTree(call.body()).path("event");
            Instant at = Instant.parse(event.path("occurred_at").asText());
            if (Duration.between(at, now).abs().compareTo(OLDEST_CALL) > 0) {
                return new Stranger();
            }
            String incident = event.path("data").path("incident_key").asText();
            if (!event.path("event_type").asText().equals("incident.acknowledged") || incident.isEmpty()) {
                return new Nothing();
            }
            String by =
                    PrintableText.shortened(event.path("agent").path("summary").asText("unknown user"), LONGEST_NAME);
            return new TakenOn(incident, by + " via PagerDuty", at);
        } catch (JsonProcessingException | DateTimeException e) {
            return new Nothing();
        }
    }

    private Map<String, Object> alert(Telling telling) {
        Notice notice = telling.notice();
        Map<String, Object> alert = new LinkedHashMap<>();
        alert.put("routing_key", routingKey.text());
        alert.put("event_action", action(notice.turn()));
        alert.put("dedup_key", notice.key().text());
        if (action(notice.turn()).equals("trigger")) {
            alert.put("client", "pgbaton");
            telling.link().ifPresent(page -> alert.put("client_url", page.toString()));
            Map<String, Object> payload = payload(telling);
            payload.put("severity", Wording.level(notice.severity()));
            payload.put("component", "postgresql");
            payload.put("group", notice.event().cluster().name());
            payload.put("class", notice.key().what());
            alert.put("payload", payload);
        }
        return alert;
    }

    private static String action(Turn turn) {
        return switch (turn) {
            case OPENS, UPDATES, ESCALATES, PASSES -> "trigger";
            case ACKNOWLEDGES -> "acknowledge";
            case RESOLVES -> "resolve";
        };
    }

    private Map<String, Object> change(Telling telling) {
        Map<String, Object> change = new LinkedHashMap<>();
        change.put("routing_key", routingKey.text());
        change.put("payload", payload(telling));
        telling.link()
                .ifPresent(page -> change.put("links", List.of(Map.of("href", page.toString(), "text", "pgbaton"))));
        return change;
    }

    private static Map<String, Object> payload(Telling telling) {
        Notice notice = telling.notice();
        Wording said = Wording.of(notice.event());
        Map<String, Object> payload = new LinkedHashMap<>();
        payload.put("summary", PrintableText.shortened(said.title(), LONGEST_SUMMARY));
        payload.put("source", notice.event().cluster().name());
        payload.put("timestamp", notice.event().at().toString());
        Map<String, String> details = said.shortened(MOST_DETAILS, LONGEST_DETAIL);
        details.put("What happened", said.sentence());
        payload.put("custom_details", details);
        return payload;
    }
}
