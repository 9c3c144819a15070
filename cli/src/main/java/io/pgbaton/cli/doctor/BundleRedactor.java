package io.pgbaton.cli.doctor;

import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Removes secrets from the contents of a support bundle.
final class BundleRedactor {

    private static final String MASK = "********";
    private static final int MIN_SECRET_LENGTH = 4;

    /// Commands, options and headers are free text, which can hold a secret in any form.
    private static final Pattern SECRET_NAME =
            Pattern.compile("(?i)passw|secret|token|jaas|key|command|header|_options");

    private static final Pattern SECRET_TEXT = Pattern.compile(
            "(?i)(?:password|secret|token)[\"']? ?[=:].*|(?<=://)[^/\\s]*@|pgbaton-join\\.[\\w-]+|eyJ[\\w.-]{20,}|Bearer \\S+|SCRAM-SHA-256\\$\\S+");

    /// Longest first, because one secret can contain another.
    private final Set<String> known =
            new TreeSet<>(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    /// Remembers a value, to remove it from all later text.
    void learn(String secret) {
        if (secret.length() >= MIN_SECRET_LENGTH) {
            known.add(secret);
        }
    }

    /// Formats settings without their secrets, and learns those. A name without a value may be part of a wrapped
    /// secret.
    String settings(Map<String, String> settings) {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(settings).forEach((name, value) -> {
            boolean secret = SECRET_NAME.matcher(name).find();
            if (secret) {
                learn(value);
            }
            if (!value.isEmpty()) {
                text.append(name).append(' ').append(secret ? MASK : value).append('\n');
            }
        });
        return text.toString();
    }

    String redact(String text) {
        String result = text;
        for (String secret : known) {
            result = result.replace(secret, MASK);
        }
        return SECRET_TEXT.matcher(result).replaceAll(MASK);
    }
}
