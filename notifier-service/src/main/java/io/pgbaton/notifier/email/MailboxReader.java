package io.pgbaton.notifier.email;

import io.pgbaton.notifier.config.section.EndpointReader;
import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import io.pgbaton.notifier.config.section.KnownKey;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.config.section.Section;
import io.pgbaton.notifier.endpoint.Endpoint;
import io.pgbaton.notifier.template.TemplateReader;
import java.util.List;

/// Parses an `email` entry under `to`.
public final class MailboxReader implements EndpointReader {

    private final TemplateReader templates;

    public MailboxReader(SecretReader secrets) {
        this.templates = new TemplateReader(secrets);
    }

    @Override
    public List<KnownKey> keys() {
        return List.of(
                KnownKey.text("email", "email address; the server is configured in the smtp section"),
                KnownKey.text("subject", "template for the subject, with the same placeholders as post"),
                KnownKey.text("text", "template that replaces the default body"));
    }

    @Override
    public List<Endpoint> read(Section to) throws InvalidSubscriptions {
        return List.of(new Mailbox(
                SmtpReader.address(to.at("email")),
                templates.optional(to.at("subject")),
                templates.optional(to.at("text"))));
    }
}
