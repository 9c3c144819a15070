package io.pgbaton.notifier.receiver.integration;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.httpclient.HttpAddress;
import io.pgbaton.notifier.httpclient.PostRequest;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.message.EventMessage;
import io.pgbaton.notifier.receiver.DeliveryTransport;
import io.pgbaton.notifier.receiver.HttpReceiver;
import io.pgbaton.notifier.receiver.Secret;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// An Opsgenie integration, accessed through the Alert API. The incident key is the alert's alias.
public record Opsgenie(String name, HttpAddress address, Secret apiKey) implements HttpReceiver {

    static final String DEFAULT_URL = "https://api.opsgenie.com";
    private static final String SOURCE = "pgbaton";
    private static final int MAX_MESSAGE_LENGTH = 130;
    private static final int MAX_DESCRIPTION_LENGTH = 15_000;
    /// Opsgenie limits the details to 8,000 characters in total.
    private static final int MAX_DETAILS = 20;
    private static final int MAX_DETAIL_LENGTH = 280;

    @Override
    public ReceiverId target() {
        return new ReceiverId("opsgenie", name);
    }

    @Override
    public PostRequest post(MessageContext context) {
        PostRequest post = switch (context.notice().transition()) {
            case OPENS, UPDATES, ESCALATES, PASSES -> PostRequest.json(address.at("/v2/alerts"), alert(context));
            case ACKNOWLEDGES -> alertAction(context, "acknowledge");
            case RESOLVES -> alertAction(context, "close");
        };
        return post.with("authorization", "GenieKey " + apiKey.text());
    }

    /// Closes the alert of a one-off event immediately, because no later event would.
    @Override
    public AttemptOutcome deliver(Delivery delivery, DeliveryTransport transport) throws InterruptedException {
        AttemptOutcome outcome = HttpReceiver.super.deliver(delivery, transport);
        if (delivery.notice().transition() != IncidentTransition.PASSES
                || !(outcome instanceof AttemptOutcome.Delivered)) {
            return outcome;
        }
        Notice closing = delivery.notice().withTransition(IncidentTransition.RESOLVES, "");
        return HttpReceiver.super.deliver(Delivery.of(closing, delivery.subscription(), target()), transport);
    }

    private PostRequest alertAction(MessageContext context, String action) {
        String alias = URLEncoder.encode(context.notice().key().text(), StandardCharsets.UTF_8)
                .replace("+", "%20");
        return PostRequest.json(
                address.at("/v2/alerts/" + alias + "/" + action + "?identifierType=alias"),
                Map.of(
                        "source",
                        SOURCE,
                        "note",
                        EventMessage.of(context.notice().event()).sentence()));
    }

    private static Map<String, Object> alert(MessageContext context) {
        Notice notice = context.notice();
        EventMessage text = EventMessage.of(notice.event());
        Map<String, Object> alert = new LinkedHashMap<>();
        alert.put("message", PrintableText.shortened(text.title(), MAX_MESSAGE_LENGTH));
        alert.put("alias", notice.key().text());
        alert.put(
                "description",
                PrintableText.shortened(
                        text.sentence() + "\nRunbook: " + context.runbook().text()
                                + context.link().map(page -> "\n" + page).orElse(""),
                        MAX_DESCRIPTION_LENGTH));
        alert.put(
                "tags", List.of("pgbaton", PrintableText.shortened(notice.key().what(), 50)));
        alert.put("details", text.shortened(MAX_DETAILS, MAX_DETAIL_LENGTH));
        alert.put("entity", notice.event().cluster().name());
        alert.put("source", SOURCE);
        alert.put("priority", priority(notice.severity()));
        return alert;
    }

    private static String priority(Severity severity) {
        return switch (severity) {
            case CRITICAL -> "P1";
            case ERROR -> "P2";
            case WARNING -> "P3";
            case NOTICE -> "P4";
            case INFO -> "P5";
        };
    }
}
