package io.pgbaton.notifier.receiver.alertmanager;

import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.httpclient.HttpAddress;
import io.pgbaton.notifier.httpclient.PostRequest;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.message.EventMessage;
import io.pgbaton.notifier.message.RunbookLink;
import io.pgbaton.notifier.receiver.DeliveryTransport;
import io.pgbaton.notifier.receiver.ExpiringAlertReceiver;
import io.pgbaton.notifier.receiver.HttpReceiver;
import io.pgbaton.notifier.receiver.HttpReceiver.MessageContext;
import io.pgbaton.notifier.route.AlertLabels;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A Prometheus Alertmanager replica, accessed through API v2. Labels identify an alert, so they are derived from
/// the incident and never change. All other data goes into annotations.
///
/// @param sharesSilences whether silences are synchronized in both directions
public record Alertmanager(String name, HttpAddress address, Map<String, String> labels, boolean sharesSilences)
        implements HttpReceiver, ExpiringAlertReceiver {

    /// How long an alert fires unless it is re-sent. Long enough that a notifier outage does not resolve it.
    static final Duration FIRING_DURATION = Duration.ofHours(1);

    /// How long the alert for a one-off event fires before it resolves automatically.
    private static final Duration ONE_OFF_ALERT_DURATION = Duration.ofMinutes(15);

    private static final int MAX_ALERTS_PER_REQUEST = 500;
    private static final int MAX_ANNOTATIONS = 30;
    private static final int MAX_ANNOTATION_LENGTH = 1_000;

    public Alertmanager {
        labels = Map.copyOf(labels);
    }

    @Override
    public ReceiverId target() {
        return new ReceiverId("alertmanager", name);
    }

    @Override
    public PostRequest post(MessageContext context) {
        return post(List.of(alert(context.notice(), context.at(), context.link())));
    }

    @Override
    public void resend(List<Notice> open, DeliveryTransport transport) throws InterruptedException {
        for (int from = 0; from < open.size(); from += MAX_ALERTS_PER_REQUEST) {
            List<Map<String, Object>> alerts =
                    open.subList(from, Math.min(open.size(), from + MAX_ALERTS_PER_REQUEST)).stream()
                            .map(notice -> alert(
                                    notice,
                                    transport.clock().instant(),
                                    transport.link(notice.event().cluster())))
                            .toList();
            // A failed request is covered by the next periodic resend.
            transport.clients().http().send(post(alerts));
        }
    }

    private PostRequest post(List<Map<String, Object>> alerts) {
        return PostRequest.json(api("alerts"), alerts);
    }

    /// Returns the address of an API v2 resource.
    HttpAddress api(String path) {
        return address.at("/api/v2/" + path);
    }

    private Map<String, Object> alert(Notice notice, Instant now, Optional<URI> link) {
        Map<String, Object> alert = new LinkedHashMap<>();
        alert.put("labels", labelsOf(notice));
        alert.put("annotations", annotations(notice, link));
        Instant at = notice.event().at().isAfter(now) ? now : notice.event().at();
        switch (notice.transition()) {
            case RESOLVES -> alert.put("endsAt", at.toString());
            case PASSES -> {
                alert.put("startsAt", at.toString());
                alert.put("endsAt", now.plus(ONE_OFF_ALERT_DURATION).toString());
            }
            case OPENS, UPDATES, ESCALATES, ACKNOWLEDGES -> {
                alert.put("startsAt", at.toString());
                alert.put("endsAt", now.plus(FIRING_DURATION).toString());
            }
        }
        link.ifPresent(page -> alert.put("generatorURL", page.toString()));
        return alert;
    }

    private Map<String, String> labelsOf(Notice notice) {
        Map<String, String> all = new TreeMap<>(labels);
        // Labels configured on the receiver take precedence over cluster labels.
        AlertLabels.of(notice).forEach((label, value) -> {
            if (AlertLabels.NAMES.contains(label) || !labels.containsKey(label)) {
                all.put(label, value);
            }
        });
        return all;
    }

    private static Map<String, String> annotations(Notice notice, Optional<URI> link) {
        EventMessage text = EventMessage.of(notice.event());
        Map<String, String> annotations = new LinkedHashMap<>();
        annotations.put("summary", text.title());
        annotations.put("description", text.sentence());
        RunbookLink runbook = RunbookLink.of(notice.event(), link);
        annotations.put("runbook", runbook.page());
        runbook.url().ifPresent(url -> annotations.put("runbook_url", url.toString()));
        text.shortened(MAX_ANNOTATIONS, MAX_ANNOTATION_LENGTH)
                .forEach((name, value) -> annotations.putIfAbsent(annotation(name), value));
        return annotations;
    }

    /// Converts a name to a valid annotation name, which allows only letters, digits and underscores.
    private static String annotation(String name) {
        String plain = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "_");
        return plain.matches("[a-z].*") ? plain : "fact_" + plain;
    }
}
