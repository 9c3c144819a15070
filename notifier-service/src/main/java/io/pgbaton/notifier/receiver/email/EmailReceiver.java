package io.pgbaton.notifier.receiver.email;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.receiver.DeliveryTransport;
import io.pgbaton.notifier.receiver.HttpReceiver;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import io.pgbaton.notifier.receiver.integration.Template;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// An email receiver. `subject` and `text` are optional templates that replace the default message.
public record EmailReceiver(String address, Optional<Template> subject, Optional<Template> text)
        implements NotificationReceiver {

    public EmailReceiver(String address) {
        this(address, Optional.empty(), Optional.empty());
    }

    @Override
    public ReceiverId target() {
        return ReceiverId.mail(address);
    }

    @Override
    public String fingerprint() {
        return address;
    }

    EmailText render(HttpReceiver.MessageContext context) {
        EmailText standard = EmailText.of(context.delivery(), context.link());
        EmailText custom = text.map(template -> EmailText.plain(standard.subject(), template.render(context)))
                .orElse(standard);
        return subject.map(template -> custom.withSubject(template.render(context)))
                .orElse(custom);
    }

    @Override
    public Preview preview(HttpReceiver.MessageContext context) {
        EmailText email = render(context);
        Map<String, String> head = new LinkedHashMap<>();
        head.put("To", address);
        head.put("Subject", email.subject());
        return new Preview(head, email.plain());
    }

    @Override
    public AttemptOutcome deliver(Delivery delivery, DeliveryTransport transport) throws InterruptedException {
        Optional<URI> link = transport.link(delivery.event().cluster());
        EmailText email = render(
                new HttpReceiver.MessageContext(delivery, transport.clock().instant(), link));
        return transport.smtp().isEmpty()
                ? new AttemptOutcome.Refused("the subscriptions file has no smtp section")
                : new SmtpSender(transport.timeout())
                        .deliver(delivery, email, transport.smtp().get(), transport);
    }
}
