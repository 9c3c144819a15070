package io.pgbaton.cli.session;

import io.pgbaton.cli.outcome.CommandFailed;

/// Validates the range of a numeric option.
public final class NumberRange {

    private NumberRange() {}

    /// Returns `value`, or fails with a usage error that names `option` and its valid range.
    public static int within(String option, int value, int min, int max) {
        if (value < min || value > max) {
            String range =
                    max == Integer.MAX_VALUE ? "must be at least " + min : "must be between " + min + " and " + max;
            throw CommandFailed.badConfig(option + " " + value + " is out of range: " + range);
        }
        return value;
    }
}
