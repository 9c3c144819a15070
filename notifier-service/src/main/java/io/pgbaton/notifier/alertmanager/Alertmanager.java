package io.pgbaton.notifier.alertmanager;

import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.endpoint.Forgetful;
import io.pgbaton.notifier.endpoint.HttpEndpoint;
import io.pgbaton.notifier.endpoint.HttpEndpoint.Telling;
import io.pgbaton.notifier.endpoint.Transport;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.matching.AlertLabels;
import io.pgbaton.notifier.post.HttpAddress;
import io.pgbaton.notifier.post.Post;
import io.pgbaton.notifier.wording.Wording;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// One replica of Prometheus's Alertmanager, by its API v2. An alert is known by its labels, so they are those
/// of the incident and never change while it lasts; everything else is an annotation.
///
/// @param sharesSilences whether silences that are made there count here, and the other way round
public record Alertmanager(String name, HttpAddress address, Map<String, String> labels, boolean sharesSilences)
        implements HttpEndpoint, Forgetful {

    /// Until when an alert fires unless it is told again. Long enough for a notifier to be away without an
    /// all-clear.
    static final Duration FIRES_FOR = Duration.ofHours(1);

    /// What only happened shows for a while and goes by itself.
    private static final Duration PASSES_AFTER = Duration.ofMinutes(15);

    private static final int MOST_AT_ONCE = 500;
    private static final int MOST_ANNOTATIONS = 30;
    private static final int LONGEST_ANNOTATION = 1_000;

    public Alertmanager {
        labels = Map.copyOf(labels);
    }

    @Override
    public Target target() {
        return new Target("alertmanager", name);
    }

    @Override
    public Post post(Telling telling) {
        return post(List.of(alert(telling.notice(), telling.at(), telling.link())));
    }

    @Override
    public void remind(List<Notice> open, Transport transport) throws InterruptedException {
        for (int from = 0; from < open.size(); from += MOST_AT_ONCE) {
            List<Map<String, Object>> alerts = open.subList(from, Math.min(open.size(), from + MOST_AT_ONCE)).stream()
                    .map(notice -> alert(
                            notice,
                            transport.clock().instant(),
                            transport.link(notice.event().cluster())))
                    .toList();
            // what does not arrive does so next time
            transport.ways().http().send(post(alerts));
        }
    }

    private Post post(List<Map<String, Object>> alerts) {
        return Post.json(api("alerts"), alerts);
    }

    /// A part of its API v2.
    HttpAddress api(String part) {
        String base = address.url().getRawPath() == null ? "" : address.url().getRawPath();
        return address.at((base.endsWith("/") ? base : base + "/") + "api/v2/" + part);
    }

    private Map<String, Object> alert(Notice notice, Instant now, Optional<URI> link) {
        Map<String, Object> alert = new LinkedHashMap<>();
        alert.put("labels", labelsOf(notice));
        alert.put("annotations", annotations(notice));
        Instant at = notice.event().at().isAfter(now) ? now : notice.event().at();
        switch (notice.turn()) {
            case RESOLVES -> alert.put("endsAt", at.toString());
            case PASSES -> {
                alert.put("startsAt", at.toString());
                alert.put("endsAt", now.plus(PASSES_AFTER).toString());
            }
            case OPENS, UPDATES, ESCALATES, ACKNOWLEDGES -> {
                alert.put("startsAt", at.toString());
                alert.put("endsAt", now.plus(FIRES_FOR).toString());
            }
        }
        link.ifPresent(page -> alert.put("generatorURL", page.toString()));
        return alert;
    }

    private Map<String, String> labelsOf(Notice notice) {
        Map<String, String> all = new TreeMap<>(labels);
        // what every alert is to have counts before what its cluster has
        AlertLabels.of(notice).forEach((label, value) -> {
            if (AlertLabels.NAMES.contains(label) || !labels.containsKey(label)) {
                all.put(label, value);
            }
        });
        return all;
    }

    private static Map<String, String> annotations(Notice notice) {
        Wording said = Wording.of(notice.event());
        Map<String, String> annotations = new LinkedHashMap<>();
        annotations.put("summary", said.title());
        annotations.put("description", said.sentence());
        said.shortened(MOST_ANNOTATIONS, LONGEST_ANNOTATION)
                .forEach((name, value) -> annotations.putIfAbsent(annotation(name), value));
        return annotations;
    }

    /// Label names and those of annotations have letters, digits and underscores.
    private static String annotation(String name) {
        String plain = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "_");
        return plain.matches("[a-z].*") ? plain : "fact_" + plain;
    }
}
