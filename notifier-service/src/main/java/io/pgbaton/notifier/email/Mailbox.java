package io.pgbaton.notifier.email;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.endpoint.Endpoint;
import io.pgbaton.notifier.endpoint.HttpEndpoint;
import io.pgbaton.notifier.endpoint.Transport;
import io.pgbaton.notifier.template.Template;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// An email receiver. `subject` and `text` are optional templates that replace the default message.
public record Mailbox(String address, Optional<Template> subject, Optional<Template> text) implements Endpoint {

    public Mailbox(String address) {
        this(address, Optional.empty(), Optional.empty());
    }

    @Override
    public Target target() {
        return Target.mail(address);
    }

    @Override
    public String fingerprint() {
        return address;
    }

    EmailText written(HttpEndpoint.Telling telling) {
        EmailText usual = EmailText.of(telling.delivery(), telling.link());
        EmailText own = text.map(template -> EmailText.plain(usual.subject(), template.filledIn(telling)))
                .orElse(usual);
        return subject.map(template -> own.under(template.filledIn(telling))).orElse(own);
    }

    @Override
    public Preview preview(HttpEndpoint.Telling telling) {
        EmailText written = written(telling);
        Map<String, String> head = new LinkedHashMap<>();
        head.put("To", address);
        head.put("Subject", written.subject());
        return new Preview(head, written.plain());
    }

    @Override
    public AttemptOutcome deliver(Delivery delivery, Transport transport) {
        Optional<URI> link = transport.link(delivery.event().cluster());
        EmailText written =
                written(new HttpEndpoint.Telling(delivery, transport.clock().instant(), link));
        return transport
                .smtp()
                .map(smtp -> new EmailChannel(transport.patience()).deliver(delivery, written, smtp))
                .orElse(new AttemptOutcome.Refused("the subscriptions file has no smtp section"));
    }
}
