package io.pgbaton.simulation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.LongStream;

/// The seeds that a build runs: fixed seeds, every seed that has ever failed, and some new ones.
final class Seeds {

    static final int FIXED = 150;
    static final int FRESH = 25;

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

    /// Returns different seeds in every build. A failing run prints its seed.
    static LongStream fresh() {
        long first = Math.floorMod(System.nanoTime(), 1_000_000_000L) + 1_000_000;
        return LongStream.range(first, first + FRESH);
    }

    /// Returns the command that prints a seed's trace.
    static String replay(long seed) {
        return "./bench simulate --from " + seed + " --seeds 1 --tell";
    }
}
