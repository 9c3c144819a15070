package io.pgbaton.simulation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.LongStream;

/// The seeds that a build runs: fixed seeds, and every seed that has ever failed.
final class Seeds {

    static final int FIXED = 175;

    private Seeds() {}

    /// Reads `simulation-seeds.txt`, which has one seed per line. `#` starts a comment.
    static LongStream regressions() {
        try (InputStream in = Seeds.class.getResourceAsStream("/simulation-seeds.txt")) {
            String text = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return text
                    .lines()
                    .map(line -> line.replaceFirst("#.*", "").strip())
                    .filter(line -> !line.isEmpty())
                    .mapToLong(Long::parseLong)
                    .boxed()
                    .toList()
                    .stream()
                    .mapToLong(Long::longValue);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static LongStream fixed() {
        return LongStream.rangeClosed(1, FIXED);
    }

    /// Returns the command that prints a seed's trace.
    static String replay(long seed) {
        return "./bench simulate --from " + seed + " --seeds 1 --tell";
    }
}
