package io.pgbaton.notifier.receiver.email;

import io.pgbaton.notifier.config.section.ConfigNode;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.config.section.KeyDefinition;
import io.pgbaton.notifier.config.section.ReceiverReader;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import io.pgbaton.notifier.receiver.integration.TemplateReader;
import java.util.List;

/// Parses an `email` entry under `to`.
public final class EmailReceiverReader implements ReceiverReader {

    private final TemplateReader templates;

    public EmailReceiverReader(SecretReader secrets) {
        this.templates = new TemplateReader(secrets);
    }

    @Override
    public List<KeyDefinition> keys() {
        return List.of(
                KeyDefinition.text("email", "email address; the server is configured in the smtp section"),
                KeyDefinition.text("subject", "template for the subject, with the same placeholders as post"),
                KeyDefinition.text("text", "template that replaces the default body"));
    }

    @Override
    public List<NotificationReceiver> read(ConfigNode to) throws InvalidSubscriptionsException {
        return List.of(new EmailReceiver(
                SmtpReader.address(to.at("email")),
                templates.optional(to.at("subject")),
                templates.optional(to.at("text"))));
    }
}
