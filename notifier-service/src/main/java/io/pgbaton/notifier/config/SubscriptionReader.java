package io.pgbaton.notifier.config;

import io.pgbaton.contracts.conf.Units;
import io.pgbaton.notifier.config.section.ConfigNode;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.config.section.KeyDefinition;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import io.pgbaton.notifier.route.ClusterLabels;
import io.pgbaton.notifier.route.Escalation;
import io.pgbaton.notifier.route.Subscription;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Parses one entry of `subscriptions`.
record SubscriptionReader(ReceiverListReader targets, ClusterLabels labels) {

    static final List<KeyDefinition> KEYS = List.of(
            KeyDefinition.text("name", "name shown in logs and messages"),
            new KeyDefinition("match", KeyDefinition.ValueType.TREE, "events to match (default: all)"),
            new KeyDefinition("to", KeyDefinition.ValueType.TREE, "receivers to notify"),
            new KeyDefinition(
                    "when",
                    KeyDefinition.ValueType.TREE,
                    "days and hours during which notifications are sent to users (default: always)"),
            KeyDefinition.text(
                    "digest",
                    "send one summary at this interval instead of single messages, such as 1h or 1d (default: none)"),
            new KeyDefinition(
                    "escalate", KeyDefinition.ValueType.TREE, "receivers to notify if an incident is not acknowledged"),
            new KeyDefinition(
                    "fallback", KeyDefinition.ValueType.TREE, "receivers to notify if deliveries keep failing"));
    static final List<KeyDefinition> ESCALATE = List.of(
            KeyDefinition.text("after", "how long to wait for an acknowledgment, such as 15m"),
            new KeyDefinition("to", KeyDefinition.ValueType.TREE, "receivers of the escalation"));
    static final List<KeyDefinition> FALLBACK = List.of(
            new KeyDefinition(
                    "after",
                    KeyDefinition.ValueType.NUMBER,
                    "number of failed attempts that triggers the fallback (default: 3)"),
            new KeyDefinition("to", KeyDefinition.ValueType.TREE, "fallback receivers"));

    private static final int DEFAULT_FAILURES = 3;
    private static final int MAX_FAILURES = 100;
    private static final Duration MAX_DELAY = Duration.ofDays(9999);

    Subscription read(ConfigNode section, Map<ReceiverId, NotificationReceiver> endpoints)
            throws InvalidSubscriptionsException {
        section.allowOnly(KEYS);
        String name = section.at("name").text();
        List<ReceiverId> to = targets.read(section.at("to"), endpoints);
        return new Subscription(
                name,
                MatchReader.read(section.at("match"), labels),
                to,
                HoursReader.read(section.at("when")),
                escalation(section.at("escalate"), endpoints),
                fallback(section.at("fallback"), endpoints),
                digest(section.at("digest"), to));
    }

    private static Optional<Duration> digest(ConfigNode section, List<ReceiverId> to)
            throws InvalidSubscriptionsException {
        if (!section.isPresent()) {
            return Optional.empty();
        }
        for (ReceiverId target : to) {
            if (!target.isHumanFacing() || target.isPagingService()) {
                throw section.invalid(target + " does not support digests; only email and chat receivers do");
            }
        }
        return Optional.of(duration(section));
    }

    private Optional<Subscription.Fallback> fallback(
            ConfigNode section, Map<ReceiverId, NotificationReceiver> endpoints) throws InvalidSubscriptionsException {
        if (!section.isPresent()) {
            return Optional.empty();
        }
        section.allowOnly(FALLBACK);
        int after = section.at("after").number(DEFAULT_FAILURES, 1, MAX_FAILURES);
        return Optional.of(new Subscription.Fallback(after, targets.read(section.at("to"), endpoints)));
    }

    private Optional<Escalation> escalation(ConfigNode section, Map<ReceiverId, NotificationReceiver> endpoints)
            throws InvalidSubscriptionsException {
        if (!section.isPresent()) {
            return Optional.empty();
        }
        section.allowOnly(ESCALATE);
        List<ReceiverId> to = targets.read(section.at("to"), endpoints);
        for (ReceiverId target : to) {
            if (!target.isHumanFacing()) {
                throw section.at("to")
                        .invalid(target
                                + " is an automated receiver and cannot be used for escalation; subscribe it directly");
            }
        }
        return Optional.of(new Escalation(duration(section.at("after")), to));
    }

    static Duration duration(ConfigNode section) throws InvalidSubscriptionsException {
        String text = section.text();
        return Units.duration(text)
                .filter(delay -> delay.toSeconds() > 0 && delay.compareTo(MAX_DELAY) <= 0)
                .orElseThrow(() -> section.invalid("\"" + text + "\" is not a duration such as 15m, 90s, 2h or 1d"));
    }
}
