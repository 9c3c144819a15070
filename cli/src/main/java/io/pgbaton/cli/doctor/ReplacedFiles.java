package io.pgbaton.cli.doctor;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds a server that still runs a program or library which a package update has replaced.
final class ReplacedFiles {

    /// An executable mapping of a deleted file in `/proc/PID/maps`. Shared memory is also listed as deleted.
    private static final Pattern DELETED = Pattern.compile("\\S+ r-xp \\S+ \\S+ \\d+ +/.*/([^/]+) \\(deleted\\)");

    private ReplacedFiles() {}

    static Checkup check(Path dataDirectory) {
        try {
            String pid = read(dataDirectory.resolve("postmaster.pid"))
                    .lines()
                    .findFirst()
                    .orElse("");
            List<String> replaced = in(read(Path.of("/proc", Long.toString(Long.parseLong(pid)), "maps")));
            return replaced.isEmpty()
                    ? Checkup.ok("PostgreSQL", "runs the installed programs and libraries")
                    : new Checkup(
                            Checkup.Grade.WARNING,
                            "PostgreSQL",
                            "a restart is due, because these files were updated: " + String.join(", ", replaced),
                            "Update the other nodes, then run pgbaton cluster restart");
        } catch (IOException | NumberFormatException _) {
            return new Checkup(
                    Checkup.Grade.SKIPPED,
                    "PostgreSQL",
                    "no running server could be checked for updated libraries",
                    "See pgbaton node status");
        }
    }

    static List<String> in(String maps) {
        return maps.lines()
                .map(DELETED::matcher)
                .filter(Matcher::matches)
                .map(line -> line.group(1))
                .distinct()
                .toList();
    }

    private static String read(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }
}
