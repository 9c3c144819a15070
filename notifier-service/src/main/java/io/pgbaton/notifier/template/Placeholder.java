package io.pgbaton.notifier.template;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.notifier.endpoint.HttpEndpoint.Telling;
import io.pgbaton.notifier.incident.Turn;
import io.pgbaton.notifier.wording.Wording;
import java.net.URI;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/// The placeholders that a template can use, such as `${title}`. In addition, `${data.NAME}` is the event's data
/// field of that name, or an empty string.
@SuppressWarnings("ImmutableEnumChecker") // The functions are stateless.
enum Placeholder {
    TITLE(
            "one-line summary with the cluster and the event",
            telling -> Wording.of(event(telling)).title()),
    DETAILS("description of the event", telling -> Wording.of(event(telling)).sentence()),
    CLUSTER("cluster name", telling -> event(telling).cluster().name()),
    NODE("node ID, or empty", telling -> {
        NodeId node = event(telling).subject().node();
        return node == null ? "" : node.toString();
    }),
    EVENT("event type", telling -> event(telling).subject().kind()),
    ID(
            "delivery ID, which is the same for every attempt",
            telling -> telling.delivery().id()),
    INCIDENT(
            "incident key, which is the same for all messages about one problem",
            telling -> telling.notice().key().text()),
    STATE("alerting, or ok when resolved", telling -> telling.notice().turn() == Turn.RESOLVES ? "ok" : "alerting"),
    SEVERITY(
            "critical, error, warning or info",
            telling -> Wording.level(telling.notice().severity())),
    PRIORITY(
            "number from 1 to 5, where 5 is critical",
            telling -> priority(telling.notice().severity())),
    TIME("time of the event in UTC", telling -> event(telling).at().toString()),
    LINK(
            "link to the web UI, or empty",
            telling -> telling.link().map(URI::toString).orElse("")),
    SUBSCRIPTION("subscription name", telling -> telling.delivery().subscription());

    private final String meaning;
    private final Function<Telling, String> value;

    Placeholder(String meaning, Function<Telling, String> value) {
        this.meaning = meaning;
        this.value = value;
    }

    private static String priority(Severity severity) {
        return switch (severity) {
            case CRITICAL -> "5";
            case ERROR -> "4";
            case WARNING -> "3";
            case NOTICE -> "2";
            case INFO -> "1";
        };
    }

    private static ClusterEvent event(Telling telling) {
        return telling.delivery().event();
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    String meaning() {
        return meaning;
    }

    String value(Telling telling) {
        return value.apply(telling);
    }

    static Optional<Placeholder> named(String word) {
        return Arrays.stream(values()).filter(each -> each.word().equals(word)).findFirst();
    }
}
