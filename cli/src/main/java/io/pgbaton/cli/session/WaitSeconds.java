package io.pgbaton.cli.session;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Converts the value of `--wait` during parsing, so that an invalid value is rejected before any request is sent.
public final class WaitSeconds implements ITypeConverter<Integer> {

    /// The fallback value for `--wait` without a number, as in repmgr. It selects the command's default timeout.
    public static final String USE_DEFAULT = "the default";

    /// One week.
    private static final int MAX_SECONDS = 7 * 24 * 3600;

    @Override
    public Integer convert(String value) {
        if (value.equals(USE_DEFAULT)) {
            return -1;
        }
        if (!value.matches("\\d{1,6}") || Integer.parseInt(value) > MAX_SECONDS) {
            throw new TypeConversionException(value + " is not a number of seconds between 0 and " + MAX_SECONDS);
        }
        return Integer.valueOf(value);
    }
}
