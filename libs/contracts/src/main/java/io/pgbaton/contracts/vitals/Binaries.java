package io.pgbaton.contracts.vitals;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.pgbaton.contracts.text.PrintableText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Whether a running server uses the installed programs and libraries.
///
/// @param replaced the names of the files that were updated or removed since the server started
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Binaries(List<String> replaced) {

    /// An executable mapping of a deleted file in `/proc/PID/maps`. Shared memory is also listed as deleted.
    private static final Pattern DELETED = Pattern.compile("\\S+ r-xp \\S+ \\S+ \\d+ +/.*/([^/]+) \\(deleted\\)");

    private static final int MAX_NAMES = 8;

    public Binaries {
        replaced = replaced == null
                ? List.of()
                : replaced.stream().distinct().limit(MAX_NAMES).toList();
    }

    /// Inspects the postmaster `pid`, which requires its OS user or root. `installed` is the program that the next
    /// start would run, if known.
    public static Binaries of(long pid, Optional<Path> installed) throws IOException {
        Path process = Path.of("/proc", Long.toString(pid));
        String maps = Files.readString(process.resolve("maps"), StandardCharsets.ISO_8859_1);
        if (maps.isEmpty()) {
            throw new IOException("process " + pid + " has exited");
        }
        boolean moved = installed.isPresent() && isAnotherProgram(installed.get(), process.resolve("exe"));
        return new Binaries(Stream.concat(moved ? Stream.of("postgres") : Stream.empty(), replacedIn(maps))
                .toList());
    }

    /// A new version can be in another directory. A wrapper script always differs from the program that it runs.
    private static boolean isAnotherProgram(Path installed, Path running) throws IOException {
        if (Files.isSameFile(installed, running)) {
            return false;
        }
        try (InputStream start = Files.newInputStream(installed)) {
            return start.read() != '#';
        }
    }

    static Stream<String> replacedIn(String maps) {
        return maps.lines()
                .filter(line -> line.endsWith("(deleted)"))
                .map(DELETED::matcher)
                .filter(Matcher::matches)
                .map(line -> PrintableText.of(line.group(1)));
    }

    public boolean needRestart() {
        return !replaced.isEmpty();
    }
}
