package io.pgbaton.notifier.receiver;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.httpclient.HttpUrls;
import java.net.URI;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

/// Masks all secrets that the subscriptions reference. A receiver may echo a secret in its response.
public final class SecretMasker {

    private static final String MASK = "***";
    /// Shorter values would match unrelated text.
    private static final int MIN_LENGTH = 6;

    /// A URL path segment of at least this length may itself be a secret.
    private static final int MIN_SEGMENT_LENGTH = 16;

    private final Set<String> secrets = new CopyOnWriteArraySet<>();
    private volatile List<String> longestFirst = List.of();

    public synchronized void add(String secret) {
        if (secret.length() < MIN_LENGTH || !secrets.add(secret)) {
            return;
        }
        if (secret.matches("https?://\\S+")) {
            String path =
                    HttpUrls.parse(secret).orElseGet(() -> URI.create(secret)).getRawPath();
            Arrays.stream((path == null ? "" : path).split("/", -1))
                    .filter(segment -> segment.length() >= MIN_SEGMENT_LENGTH)
                    .forEach(secrets::add);
        } else if (secret.matches("wh(sec|sk)_.*")) {
            secrets.add(secret.substring(secret.indexOf('_') + 1));
        }
        // Also mask the JSON-escaped form.
        secrets.add(secret.replace("\\", "\\\\").replace("\"", "\\\""));
        longestFirst = secrets.stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SecretMasker known && secrets.equals(known.secrets);
    }

    @Override
    public int hashCode() {
        return secrets.hashCode();
    }

    @Override
    public String toString() {
        return MASK;
    }

    /// Replaces every secret with asterisks, including one that is truncated at the end of the text.
    public String masked(String text) {
        String masked = text;
        for (String secret : longestFirst) {
            masked = maskTruncated(masked.replace(secret, MASK), secret);
        }
        return masked;
    }

    private static String maskTruncated(String text, String secret) {
        for (int length = Math.min(secret.length() - 1, text.length()); length >= MIN_LENGTH; length--) {
            if (text.regionMatches(text.length() - length, secret, 0, length)) {
                return text.substring(0, text.length() - length) + MASK;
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
            case AttemptOutcome.Failed failed ->
                new AttemptOutcome.Failed(reply, failed.pause(), failed.messageRejected());
            case AttemptOutcome.Refused _ -> new AttemptOutcome.Refused(reply);
            case AttemptOutcome.Gone _ -> new AttemptOutcome.Gone(reply);
            case AttemptOutcome.Postponed _, AttemptOutcome.Withheld _ -> outcome;
        };
    }
}
