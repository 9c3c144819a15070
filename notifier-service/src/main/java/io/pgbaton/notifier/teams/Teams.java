package io.pgbaton.notifier.teams;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.endpoint.HttpEndpoint;
import io.pgbaton.notifier.incident.Turn;
import io.pgbaton.notifier.post.HttpAddress;
import io.pgbaton.notifier.post.Post;
import io.pgbaton.notifier.wording.Wording;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A Microsoft Teams channel, accessed through a workflow that accepts adaptive cards. The URL is a secret.
public record Teams(String name, HttpAddress address) implements HttpEndpoint {

    private static final String CARD = "application/vnd.microsoft.card.adaptive";
    /// A message is limited to 28 KB, and a character can take four bytes.
    private static final int LONGEST_SENTENCE = 2_000;
    private static final int MOST_FACTS = 15;
    private static final int LONGEST_FACT = 200;

    @Override
    public Target target() {
        return new Target("teams", name);
    }

    @Override
    public Post post(Telling telling) {
        Map<String, Object> attachment = new LinkedHashMap<>();
        attachment.put("contentType", CARD);
        attachment.put("content", card(telling));
        return Post.json(address, Map.of("type", "message", "attachments", List.of(attachment)));
    }

    private static Map<String, Object> card(Telling telling) {
        Wording said = Wording.of(telling.delivery().event());
        Map<String, Object> card = new LinkedHashMap<>();
        card.put("$schema", "http://adaptivecards.io/schemas/adaptive-card.json");
        card.put("type", "AdaptiveCard");
        card.put("version", "1.4");
        card.put(
                "body",
                List.of(
                        Map.of(
                                "type",
                                "TextBlock",
                                "text",
                                said.title(),
                                "weight",
                                "Bolder",
                                "color",
                                colour(telling),
                                "wrap",
                                true),
                        Map.of(
                                "type",
                                "TextBlock",
                                "text",
                                PrintableText.shortened(said.sentence(), LONGEST_SENTENCE),
                                "wrap",
                                true),
                        Map.of(
                                "type",
                                "FactSet",
                                "facts",
                                said.shortened(MOST_FACTS, LONGEST_FACT).entrySet().stream()
                                        .map(fact -> Map.of("title", fact.getKey(), "value", fact.getValue()))
                                        .toList())));
        telling.link()
                .ifPresent(page -> card.put(
                        "actions",
                        List.of(Map.of("type", "Action.OpenUrl", "title", "View in pgbaton", "url", page.toString()))));
        return card;
    }

    private static String colour(Telling telling) {
        Severity severity = telling.notice().event().outcome().severity();
        if (telling.notice().turn() == Turn.RESOLVES) {
            return "Good";
        }
        return switch (severity) {
            case CRITICAL, ERROR -> "Attention";
            case WARNING -> "Warning";
            case NOTICE, INFO -> "Default";
        };
    }
}
