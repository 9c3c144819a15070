package io.pgbaton.notifier.receiver;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.httpclient.HttpAddress;
import io.pgbaton.notifier.httpclient.PostRequest;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.message.RunbookLink;
import java.net.URI;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A receiver that gets one HTTP request per delivery. The request is a pure function of the delivery, so it can be
/// previewed.
public interface HttpReceiver extends NotificationReceiver {

    HttpAddress address();

    PostRequest post(MessageContext context);

    /// The input for rendering one attempt. `at` is the wall-clock time and `link` points to the web UI.
    record MessageContext(Delivery delivery, Instant at, Optional<URI> link) {

        public Notice notice() {
            return delivery.notice();
        }

        public RunbookLink runbook() {
            return RunbookLink.of(delivery.event(), link);
        }
    }

    @Override
    default Preview preview(MessageContext context) {
        PostRequest post = post(context);
        Map<String, String> head = new TreeMap<>(post.headers());
        head.put("post", post.to().toString());
        return new Preview(head, post.body());
    }

    @Override
    default String fingerprint() {
        return address().fingerprint();
    }

    @Override
    default AttemptOutcome deliver(Delivery delivery, DeliveryTransport transport) throws InterruptedException {
        MessageContext context = new MessageContext(
                delivery,
                transport.clock().instant(),
                transport.link(delivery.event().cluster()));
        return transport.clients().http().send(post(context));
    }
}
