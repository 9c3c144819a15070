package io.pgbaton.cli.doctor;

import io.pgbaton.contracts.vitals.Binaries;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Finds a server that still runs a program or library which a package update has replaced.
final class ReplacedFiles {

    private ReplacedFiles() {}

    static Checkup check(Path dataDirectory) {
        try {
            String pid = Files.readString(dataDirectory.resolve("postmaster.pid"), StandardCharsets.ISO_8859_1)
                    .lines()
                    .findFirst()
                    .orElse("");
            List<String> replaced =
                    Binaries.of(Long.parseLong(pid), Optional.empty()).replaced();
            return replaced.isEmpty()
                    ? Checkup.ok("PostgreSQL", "runs the installed programs and libraries")
                    : new Checkup(
                            Checkup.Grade.WARNING,
                            "PostgreSQL",
                            "a restart is due, because these files were updated: " + String.join(", ", replaced),
                            "Update the other nodes, then run pgbaton cluster restart --outdated");
        } catch (IOException | NumberFormatException _) {
            return new Checkup(
                    Checkup.Grade.SKIPPED,
                    "PostgreSQL",
                    "no running server could be checked for updated libraries",
                    "See pgbaton node status");
        }
    }
}
