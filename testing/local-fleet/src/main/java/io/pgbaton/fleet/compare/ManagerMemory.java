package io.pgbaton.fleet.compare;

import io.pgbaton.fleet.hosts.NetworkHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The resident memory of all processes on the primary's host other than PostgreSQL's, in MiB. The processes map the
/// same files, so `totalMib` counts only the largest file-backed part.
///
/// @param keeperMib the anonymous memory of pgbaton's keeper, or zero if there is none
public record ManagerMemory(String manager, long totalMib, long keeperMib) {

    static ManagerMemory of(String manager, NetworkHost host) {
        long anonymous = 0;
        long files = 0;
        long keeper = 0;
        for (var process : host.namespace().processes()) {
            Path entry = Path.of("/proc", Long.toString(process.pid()));
            try {
                if (!Files.readString(entry.resolve("comm")).startsWith("postgres")) {
                    List<String> usage = Files.readAllLines(entry.resolve("smaps_rollup"));
                    long own = kib(usage, "Anonymous:");
                    anonymous += own;
                    files = Math.max(files, kib(usage, "Rss:") - own);
                    keeper += Files.readString(entry.resolve("cmdline")).contains("KeeperProcess") ? own : 0;
                }
            } catch (IOException _) {
                // A short-lived process has exited.
            }
        }
        return new ManagerMemory(manager, (anonymous + files) / 1024, keeper / 1024);
    }

    private static long kib(List<String> usage, String field) {
        return usage.stream()
                .filter(line -> line.startsWith(field))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }
}
