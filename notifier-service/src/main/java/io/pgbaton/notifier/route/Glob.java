package io.pgbaton.notifier.route;

/// A shell-style pattern: `*` matches any text and `?` matches one character.
public record Glob(String pattern) {

    public static final Glob ANY = new Glob("*");

    /// Backtracks only to the last `*`, so no pattern causes exponential matching time.
    public boolean matches(String text) {
        int patternIndex = 0;
        int textIndex = 0;
        int star = -1;
        int resume = 0;
        while (textIndex < text.length()) {
            if (patternIndex < pattern.length() && pattern.charAt(patternIndex) == '*') {
                star = patternIndex++;
                resume = textIndex;
            } else if (patternIndex < pattern.length()
                    && (pattern.charAt(patternIndex) == '?'
                            || pattern.charAt(patternIndex) == text.charAt(textIndex))) {
                patternIndex++;
                textIndex++;
            } else if (star >= 0) {
                patternIndex = star + 1;
                textIndex = ++resume;
            } else {
                return false;
            }
        }
        while (patternIndex < pattern.length() && pattern.charAt(patternIndex) == '*') {
            patternIndex++;
        }
        return patternIndex == pattern.length();
    }

    @Override
    public String toString() {
        return pattern;
    }
}
