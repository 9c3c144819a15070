package io.pgbaton.notifier.receiver.email;

import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.message.EventMessage;
import io.pgbaton.notifier.message.RunbookLink;
import java.net.URI;
import java.util.Optional;

/// The subject and body of an email about one event, in plain text and HTML.
public record EmailText(String subject, String plain, String html) {

    /// Creates an email from a user-defined text.
    static EmailText plain(String subject, String text) {
        return new EmailText(subject, text, HtmlEmailRenderer.preformatted(text));
    }

    /// Returns a copy with a different subject, collapsed to one line.
    EmailText withSubject(String other) {
        return new EmailText(PrintableText.of(other.replaceAll("\\s+", " ")).strip(), plain, html);
    }

    /// Renders the default email. `link` points to the cluster in the web UI.
    public static EmailText of(Delivery delivery, Optional<URI> link) {
        EventMessage message = EventMessage.of(delivery.event());
        RunbookLink runbook = RunbookLink.of(delivery.event(), link);
        String footer = "You received this email because of the subscription \"" + delivery.subscription() + "\".";
        return new EmailText(
                message.title(),
                PlainTextEmailRenderer.render(
                        message.sentence(),
                        message.facts(),
                        message.data(),
                        "Runbook: " + runbook.text() + "\n"
                                + link.map(page -> "View in pgbaton: " + page + "\n\n")
                                        .orElse("") + footer),
                HtmlEmailRenderer.render(
                        new HtmlEmailRenderer.Content(
                                delivery.event().outcome().severity(),
                                message.sentence(),
                                message.facts(),
                                message.data(),
                                footer),
                        link,
                        runbook));
    }
}
