package io.pgbaton.notifier.email;

import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.wording.Wording;
import java.net.URI;
import java.util.Optional;

/// The subject and body of an email about one event, in plain text and HTML.
public record EmailText(String subject, String plain, String html) {

    /// Creates an email from a user-defined text.
    static EmailText plain(String subject, String text) {
        return new EmailText(subject, text, HtmlText.preformatted(text));
    }

    /// Returns a copy with a different subject, collapsed to one line.
    EmailText under(String other) {
        return new EmailText(PrintableText.of(other.replaceAll("\\s+", " ")).strip(), plain, html);
    }

    /// Renders the default email. `link` points to the cluster in the web UI.
    public static EmailText of(Delivery delivery, Optional<URI> link) {
        Wording said = Wording.of(delivery.event());
        String footer = "You received this email because of the subscription \"" + delivery.subscription() + "\".";
        return new EmailText(
                said.title(),
                PlainText.render(
                        said.sentence(),
                        said.facts(),
                        said.data(),
                        link.map(page -> "View in pgbaton: " + page + "\n\n").orElse("") + footer),
                HtmlText.render(
                        new HtmlText.Page(
                                delivery.event().outcome().severity(),
                                said.sentence(),
                                said.facts(),
                                said.data(),
                                footer),
                        link));
    }
}
