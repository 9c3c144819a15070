package io.pgbaton.notifier.config;

import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import io.pgbaton.notifier.config.section.KnownKey;
import io.pgbaton.notifier.config.section.Section;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.endpoint.Endpoint;
import io.pgbaton.notifier.route.ClusterLabels;
import io.pgbaton.notifier.route.Escalation;
import io.pgbaton.notifier.route.Subscription;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses one entry of `subscriptions`.
record SubscriptionReader(TargetsReader targets, ClusterLabels labels) {

    static final List<KnownKey> KEYS = List.of(
            KnownKey.text("name", "name shown in logs and messages"),
            new KnownKey("match", KnownKey.Form.TREE, "events to match (default: all)"),
            new KnownKey("to", KnownKey.Form.TREE, "receivers to notify"),
            new KnownKey("when", KnownKey.Form.TREE, "days and hours during which notifications are sent to users (default: always)"),
            KnownKey.text("digest", "send one summary at this interval instead of single messages, such as 1h or 1d (default: none)"),
            new KnownKey("escalate", KnownKey.Form.TREE, "receivers to notify if an incident is not acknowledged"),
            new KnownKey("fallback", KnownKey.Form.TREE, "receivers to notify if deliveries keep failing"));
    static final List<KnownKey> ESCALATE = List.of(
            KnownKey.text("after", "how long to wait for an acknowledgment, such as 15m"),
            new KnownKey("to", KnownKey.Form.TREE, "receivers of the escalation"));
    static final List<KnownKey> FALLBACK = List.of(
            new KnownKey("after", KnownKey.Form.NUMBER, "number of failed attempts that triggers the fallback (default: 3)"),
            new KnownKey("to", KnownKey.Form.TREE, "fallback receivers"));

    private static final int USUAL_FAILURES = 3;
    private static final int MOST_FAILURES = 100;
    private static final Pattern SPAN = Pattern.compile("([1-9]\\d{0,3})(s|m|h|d)");

    Subscription read(Section section, Map<Target, Endpoint> endpoints) throws InvalidSubscriptions {
        section.allowOnly(KEYS);
        String name = section.at("name").text();
        List<Target> to = targets.read(section.at("to"), endpoints);
        return new Subscription(
                name,
                MatchReader.read(section.at("match"), labels),
                to,
                HoursReader.read(section.at("when")),
                escalation(section.at("escalate"), endpoints),
                fallback(section.at("fallback"), endpoints),
                digest(section.at("digest"), to));
    }

    private static Optional<Duration> digest(Section section, List<Target> to) throws InvalidSubscriptions {
        if (!section.isThere()) {
            return Optional.empty();
        }
        for (Target target : to) {
            if (!target.isForPeople() || target.keepsAlerts()) {
                throw section.wrong(target + " does not support digests; only email and chat receivers do");
            }
        }
        return Optional.of(span(section));
    }

    private Optional<Subscription.Fallback> fallback(Section section, Map<Target, Endpoint> endpoints)
            throws InvalidSubscriptions {
        if (!section.isThere()) {
            return Optional.empty();
        }
        section.allowOnly(FALLBACK);
        int after = section.at("after").number(USUAL_FAILURES, 1, MOST_FAILURES);
        return Optional.of(new Subscription.Fallback(after, targets.read(section.at("to"), endpoints)));
    }

    private Optional<Escalation> escalation(Section section, Map<Target, Endpoint> endpoints)
            throws InvalidSubscriptions {
        if (!section.isThere()) {
            return Optional.empty();
        }
        section.allowOnly(ESCALATE);
        List<Target> to = targets.read(section.at("to"), endpoints);
        for (Target target : to) {
            if (!target.isForPeople()) {
                throw section.at("to").wrong(target + " is an automated receiver and cannot be used for escalation; subscribe it directly");
            }
        }
        return Optional.of(new Escalation(span(section.at("after")), to));
    }

    private static Duration span(Section section) throws InvalidSubscriptions {
        Matcher span = SPAN.matcher(section.text());
        if (!span.matches()) {
            throw section.wrong("\"" + section.text() + "\" is not a duration such as 15m, 90s, 2h or 1d");
        }
        long amount = Long.parseLong(span.group(1));
        return switch (span.group(2)) {
            case "s" -> Duration.ofSeconds(amount);
            case "m" -> Duration.ofMinutes(amount);
            case "h" -> Duration.ofHours(amount);
            default -> Duration.ofDays(amount);
        };
    }
}
