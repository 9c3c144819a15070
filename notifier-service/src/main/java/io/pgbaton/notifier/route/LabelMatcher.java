package io.pgbaton.notifier.route;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// An Alertmanager label matcher. A missing label is treated as empty, and a regular expression must match the
/// whole value.
public record LabelMatcher(String name, String value, boolean isRegex, boolean isEqual) {

    public static LabelMatcher equal(String name, String value) {
        return new LabelMatcher(name, value, false, true);
    }

    public static LabelMatcher regex(String name, String pattern) {
        return new LabelMatcher(name, pattern, true, true);
    }

    /// Whether the labels match. An invalid or too expensive regular expression never matches, even if it is
    /// negated.
    public boolean matches(Map<String, String> labels) {
        String label = labels.getOrDefault(name, "");
        if (!isRegex) {
            return value.equals(label) == isEqual;
        }
        try {
            return Pattern.compile(value).matcher(new CountedText(label)).matches() == isEqual;
        } catch (PatternSyntaxException | MatchLimitExceeded e) {
            return false;
        }
    }

    @Override
    public String toString() {
        String operator = isRegex ? isEqual ? "=~" : "!~" : isEqual ? "=" : "!=";
        return name + operator + "\"" + value + "\"";
    }

    private static final class MatchLimitExceeded extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /// Counts character reads to abort catastrophic backtracking.
    private static final class CountedText implements CharSequence {

        private static final int MAX_READS = 100_000;

        private final String text;
        private int reads;

        CountedText(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            if (++reads > MAX_READS) {
                throw new MatchLimitExceeded();
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
