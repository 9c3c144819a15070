package io.pgbaton.contracts;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;

/// The version of this build with its commit, such as `1.2.3+0123abcd`.
public final class BuildVersion {

    private static final String TEXT =
            Objects.requireNonNullElse(BuildVersion.class.getPackage().getImplementationVersion(), "development")
                    + commitSuffix();

    private BuildVersion() {}

    public static String text() {
        return TEXT;
    }

    /// A build outside a Git checkout has no commit.
    private static String commitSuffix() {
        Properties build = new Properties();
        try (InputStream file = BuildVersion.class.getResourceAsStream("commit.properties")) {
            if (file != null) {
                build.load(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Optional.ofNullable(build.getProperty("git.commit.id.abbrev"))
                .map(commit -> "+" + commit)
                .orElse("");
    }
}
