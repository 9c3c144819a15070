package io.pgbaton.notifier.receiver.integration;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.message.EventMessage;
import io.pgbaton.notifier.receiver.HttpReceiver.MessageContext;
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
            context -> EventMessage.of(event(context)).title()),
    DETAILS(
            "description of the event",
            context -> EventMessage.of(event(context)).sentence()),
    CLUSTER("cluster name", context -> event(context).cluster().name()),
    NODE("node ID, or empty", context -> {
        NodeId node = event(context).subject().node();
        return node == null ? "" : node.toString();
    }),
    EVENT("event type", context -> event(context).subject().kind()),
    ID(
            "delivery ID, which is the same for every attempt",
            context -> context.delivery().id()),
    INCIDENT(
            "incident key, which is the same for all messages about one problem",
            context -> context.notice().key().text()),
    STATE(
            "alerting, or ok for a resolved incident and for an event that is not an incident",
            context -> context.notice().transition() == IncidentTransition.RESOLVES
                            || context.notice().transition() == IncidentTransition.PASSES
                    ? "ok"
                    : "alerting"),
    SEVERITY(
            "critical, error, warning or info",
            context -> EventMessage.level(context.notice().severity())),
    PRIORITY(
            "number from 1 to 5, where 5 is critical",
            context -> priority(context.notice().severity())),
    TIME("time of the event in UTC", context -> event(context).at().toString()),
    LINK(
            "link to the web UI, or empty",
            context -> context.link().map(URI::toString).orElse("")),
    RUNBOOK(
            "link to the runbook, or its path without page",
            context -> context.runbook().text()),
    SUBSCRIPTION("subscription name", context -> context.delivery().subscription());

    private final String description;
    private final Function<MessageContext, String> value;

    Placeholder(String description, Function<MessageContext, String> value) {
        this.description = description;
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

    private static ClusterEvent event(MessageContext context) {
        return context.delivery().event();
    }

    String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    String description() {
        return description;
    }

    String value(MessageContext context) {
        return value.apply(context);
    }

    static Optional<Placeholder> named(String key) {
        return Arrays.stream(values()).filter(each -> each.key().equals(key)).findFirst();
    }
}
