package io.pgbaton.notifier.receiver.integration;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.httpclient.HttpAddress;
import io.pgbaton.notifier.httpclient.PostRequest;
import io.pgbaton.notifier.httpclient.ReceiverResponse;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.message.EventMessage;
import io.pgbaton.notifier.receiver.HttpReceiver;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A Microsoft Teams channel, accessed through a workflow that accepts adaptive cards. The URL is a secret.
public record Teams(String name, HttpAddress address) implements HttpReceiver {

    private static final String CARD = "application/vnd.microsoft.card.adaptive";
    /// A message is limited to 28 KB, and a character can take four bytes.
    private static final int MAX_SENTENCE_LENGTH = 2_000;
    private static final int MAX_FACTS = 15;
    private static final int MAX_FACT_LENGTH = 200;

    @Override
    public ReceiverId target() {
        return new ReceiverId("teams", name);
    }

    @Override
    public PostRequest post(MessageContext context) {
        Map<String, Object> attachment = new LinkedHashMap<>();
        attachment.put("contentType", CARD);
        attachment.put("content", card(context));
        return PostRequest.json(address, Map.of("type", "message", "attachments", List.of(attachment)))
                .expecting(ReceiverResponse.Convention.TEAMS);
    }

    private static Map<String, Object> card(MessageContext context) {
        EventMessage text = EventMessage.of(context.delivery().event());
        Map<String, Object> card = new LinkedHashMap<>();
        card.put("$schema", "http://adaptivecards.io/schemas/adaptive-card.json");
        card.put("type", "AdaptiveCard");
        card.put("version", "1.4");
        List<Object> body = new ArrayList<>();
        body.add(paragraph("Default", List.of(run(text.title(), "Bolder", color(context)))));
        body.add(paragraph(
                "Default",
                List.of(run(PrintableText.shortened(text.sentence(), MAX_SENTENCE_LENGTH), "Default", "Default"))));
        Map<String, String> facts = text.shortened(MAX_FACTS, MAX_FACT_LENGTH);
        if (context.link().isEmpty()) {
            facts.put("Runbook", context.runbook().page());
        }
        facts.forEach((name, value) -> body.add(
                paragraph("Small", List.of(run(name + ": ", "Bolder", "Default"), run(value, "Default", "Default")))));
        card.put("body", body);
        context.link()
                .ifPresent(page -> card.put(
                        "actions",
                        List.of(
                                Map.of("type", "Action.OpenUrl", "title", "View in pgbaton", "url", page.toString()),
                                Map.of(
                                        "type",
                                        "Action.OpenUrl",
                                        "title",
                                        "Runbook",
                                        "url",
                                        context.runbook().text()))));
        return card;
    }

    /// Teams renders Markdown in a `TextBlock` and a `FactSet`, but not in a `RichTextBlock`.
    private static Map<String, Object> paragraph(String spacing, List<Map<String, String>> runs) {
        return Map.of("type", "RichTextBlock", "spacing", spacing, "inlines", runs);
    }

    private static Map<String, String> run(String text, String weight, String color) {
        return Map.of("type", "TextRun", "text", text, "weight", weight, "color", color);
    }

    private static String color(MessageContext context) {
        Severity severity = context.notice().event().outcome().severity();
        if (context.notice().transition() == IncidentTransition.RESOLVES) {
            return "Good";
        }
        return switch (severity) {
            case CRITICAL, ERROR -> "Attention";
            case WARNING -> "Warning";
            case NOTICE, INFO -> "Default";
        };
    }
}
