package io.pgbaton.notifier.endpoint;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import java.net.URI;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

/// Masks all secrets that the subscriptions reference. A receiver may echo a secret in its response.
public final class KnownSecrets {

    private static final String STARS = "***";
    /// Shorter values would match unrelated text.
    private static final int SHORTEST = 6;

    /// A URL path segment of at least this length may itself be a secret.
    private static final int SHORTEST_PART = 16;

    private final Set<String> secrets = new CopyOnWriteArraySet<>();
    private volatile List<String> longestFirst = List.of();

    public synchronized void add(String secret) {
        if (secret.length() < SHORTEST || !secrets.add(secret)) {
            return;
        }
        if (secret.matches("https?://\\S+")) {
            String path = URI.create(secret).getRawPath();
            Arrays.stream((path == null ? "" : path).split("/", -1))
                    .filter(part -> part.length() >= SHORTEST_PART)
                    .forEach(secrets::add);
        } else if (secret.matches("wh(sec|sk)_.*")) {
            secrets.add(secret.substring(secret.indexOf('_') + 1));
        }
        // Also mask the JSON-escaped form.
        secrets.add(secret.replace("\\", "\\\\").replace("\"", "\\\""));
        longestFirst = secrets.stream()
                .sorted(Comparator.comparing(String::length).reversed())
                .toList();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof KnownSecrets known && secrets.equals(known.secrets);
    }

    @Override
    public int hashCode() {
        return secrets.hashCode();
    }

    @Override
    public String toString() {
        return STARS;
    }

    /// Replaces every secret with asterisks, including one that is truncated at the end of the text.
    public String masked(String text) {
        String masked = text;
        for (String secret : longestFirst) {
            masked = withoutBeginning(masked.replace(secret, STARS), secret);
        }
        return masked;
    }

    private static String withoutBeginning(String text, String secret) {
        for (int length = Math.min(secret.length() - 1, text.length()); length >= SHORTEST; length--) {
            if (text.regionMatches(text.length() - length, secret, 0, length)) {
                return text.substring(0, text.length() - length) + STARS;
            }
        }
        return text;
    }

    /// Returns the outcome with secrets masked in its reply.
    public AttemptOutcome masked(AttemptOutcome outcome) {
        String reply = masked(outcome.reply());
        if (reply.equals(outcome.reply())) {
            return outcome;
        }
        return switch (outcome) {
            case AttemptOutcome.Delivered _ -> new AttemptOutcome.Delivered(reply);
            case AttemptOutcome.Failed failed -> new AttemptOutcome.Failed(reply, failed.pause());
            case AttemptOutcome.Refused _ -> new AttemptOutcome.Refused(reply);
            case AttemptOutcome.Gone _ -> new AttemptOutcome.Gone(reply);
            case AttemptOutcome.Postponed _, AttemptOutcome.Withheld _ -> outcome;
        };
    }
}
