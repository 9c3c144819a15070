package io.pgbaton.cli.session;

import io.pgbaton.contracts.BuildVersion;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The product name and version, such as `pgbaton 1.2.3+0123abcd`.
public final class Version {

    private Version() {}

    public static String text() {
        return "pgbaton " + BuildVersion.text();
    }

    /// Returns the version in repmgr's numeric format, with two digits each for minor and patch.
    public static int number() {
        Matcher matcher = Pattern.compile("(\\d+)\\.(\\d+)\\.(\\d+)").matcher(text());
        return matcher.find()
                ? Integer.parseInt(matcher.group(1)) * 10_000
                        + Integer.parseInt(matcher.group(2)) * 100
                        + Integer.parseInt(matcher.group(3))
                : 0;
    }
}
