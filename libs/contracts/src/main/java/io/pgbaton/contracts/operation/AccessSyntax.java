package io.pgbaton.contracts.operation;

import io.pgbaton.contracts.text.PrintableText;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Splits and normalizes the lines of `pg_hba.conf` and `pg_ident.conf`. Invalid input throws
/// [IllegalArgumentException] with a message for the user.
public final class AccessSyntax {

    /// The limit for the managed rules of each file, which every version of a view repeats.
    public static final int MAX_CHARACTERS = 12_000;

    private static final Pattern ITEM = Pattern.compile("(?:\"[^\"]*+\"?+|[^\\s\",#])++");
    private static final Pattern FIELD = Pattern.compile("#.*|(?:\"[^\"]*+\"?+|,\\s*+|[^\\s\"#])++", Pattern.DOTALL);
    private static final Pattern SECRET = Pattern.compile("(?i)(ldapbindpasswd|radiussecrets)=");

    private AccessSyntax() {}

    /// Returns the fields before a comment, with their quotes.
    public static List<String> fields(String line) {
        return FIELD.matcher(line)
                .results()
                .map(MatchResult::group)
                .filter(field -> !field.startsWith("#"))
                .toList();
    }

    /// Returns the elements of a comma-separated field, with their quotes.
    public static List<String> items(String field) {
        return ITEM.matcher(field).results().map(MatchResult::group).toList();
    }

    /// Returns each rule on one line, without comments.
    public static List<String> rules(String text) {
        return text.replaceAll("\\\\\\r?\\n", "")
                .lines()
                .map(line -> String.join(" ", fields(line)))
                .filter(line -> !line.isEmpty())
                .toList();
    }

    /// Accepts only rules that are self-contained and have no secret. The nodes validate the rest.
    static List<String> managed(String file, List<String> lines) {
        List<String> rules = rules(String.join("\n", lines));
        if (rules.stream().mapToLong(String::length).sum() > MAX_CHARACTERS) {
            throw new IllegalArgumentException(
                    "the managed rules of " + file + " are limited to " + MAX_CHARACTERS + " characters");
        }
        for (int index = 0; index < rules.size(); index++) {
            Optional<String> problem = problem(rules.get(index));
            if (problem.isPresent()) {
                throw new IllegalArgumentException("rule " + (index + 1) + " of " + file + " " + problem.get());
            }
        }
        return rules;
    }

    private static Optional<String> problem(String rule) {
        String unquoted = rule.replace("\"", "");
        if (!PrintableText.of(rule).equals(rule) || rule.contains("\uFFFD")) {
            return Optional.of("is not printable UTF-8 text");
        }
        if (SECRET.matcher(unquoted).find()) {
            return Optional.of("contains a secret, which every viewer could read; keep that rule in each node's file");
        }
        if (unquoted.matches("include(_dir|_if_exists)? .*")
                || items(rule).stream().anyMatch(item -> item.startsWith("@"))) {
            return Optional.of("refers to another file; list its contents instead");
        }
        return fields(rule).size() < 3 || rule.endsWith("\\") || (rule.length() - unquoted.length()) % 2 == 1
                ? Optional.of("is incomplete")
                : Optional.empty();
    }
}
