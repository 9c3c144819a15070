package io.pgbaton.agent.postgres;

import io.pgbaton.agent.state.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Preserves the node-specific files in the data directory: configuration with its includes, certificates, keys and
/// links, but not server logs. They are saved in the state directory before a rewind or clone overwrites them and
/// restored afterwards, even if the agent is killed or the host loses power in between.
public final class PreservedFiles {

    private static final Logger LOG = LoggerFactory.getLogger(PreservedFiles.class);

    /// A generous limit for configuration, keys and password files.
    private static final long MAX_BYTES = 256L << 20;

    /// Space left free in the state directory for promises and the lease.
    private static final long RESERVE = 64L << 20;

    /// Log files and core dumps.
    private static final Pattern EXCLUDED = Pattern.compile("core(\\.[0-9]+)?|logfile|.*\\.log");

    /// Entries that belong to PostgreSQL. So do all entries that start with `pg_`, except configuration files.
    private static final Set<String> POSTGRES_ENTRIES = Set.of(
            "PG_VERSION",
            "base",
            "global",
            "log",
            "postmaster.pid",
            "postmaster.opts",
            "current_logfiles",
            "backup_label",
            "backup_label.old",
            "backup_manifest",
            "tablespace_map",
            "tablespace_map.old",
            "standby.signal",
            "recovery.signal",
            "promote",
            "lost+found");

    /// `pg_hba.conf`, `pg_ident.conf` and included configuration files.
    private static final Pattern CONFIGURATION_FILE = Pattern.compile("pg_(hba|ident)[._-].*|pg_.*\\.conf");

    private final Path data;
    private final Path backup;

    public PreservedFiles(Path dataDirectory, Path stateDirectory) {
        this.data = dataDirectory;
        this.backup = stateDirectory.resolve("own-files");
    }

    /// Returns why the files cannot be saved, typically because they include an archive or dumps. Call this before
    /// stopping or replacing anything.
    public Optional<String> problem() {
        if (!needsSaving()) {
            return Optional.empty();
        }
        try {
            Map<Path, Long> sizes = new HashMap<>();
            for (Path entry : localEntries()) {
                sizes.put(entry, sizeOf(entry));
            }
            long total = sizes.values().stream().mapToLong(Long::longValue).sum();
            long free = Files.getFileStore(backup.resolveSibling("")).getUsableSpace() - RESERVE;
            return total <= Math.min(MAX_BYTES, free)
                    ? Optional.empty()
                    : sizes.entrySet().stream()
                            .max(Map.Entry.comparingByValue())
                            .map(largest -> tooLarge(total, largest.getKey(), largest.getValue(), free));
        } catch (IOException e) {
            return Optional.of("cannot read the node-specific files in " + data + ": " + e);
        }
    }

    private String tooLarge(long total, Path largest, long size, long free) {
        String limit = total > MAX_BYTES
                ? "at most " + (MAX_BYTES >> 20) + " MB can be preserved"
                : "state_directory has only " + (Math.max(0, free) >> 20) + " MB available";
        return "a rewind or clone would delete " + (total >> 20) + " MB of node-specific files in " + data + ", and "
                + limit + "; move " + largest + " (" + (size >> 20) + " MB) out of the data directory";
    }

    /// Files that were saved and not restored yet must not be overwritten.
    private boolean needsSaving() {
        return !Files.isDirectory(backup) && Files.isRegularFile(data.resolve("PG_VERSION"));
    }

    /// Saves the files in the state directory.
    public void save() throws IOException {
        if (!needsSaving()) {
            return;
        }
        Optional<String> problem = problem();
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
        Path staging = backup.resolveSibling("own-files.new");
        delete(staging);
        Files.createDirectories(staging);
        for (Path entry : localEntries()) {
            save(entry, staging.resolve(entry.getFileName()));
        }
        DurableFiles.move(staging, backup);
    }

    private List<Path> localEntries() throws IOException {
        Set<Path> logs = logs();
        return entries(data).stream()
                .filter(entry -> isNodeLocal(entry.getFileName().toString()) && !logs.contains(entry))
                .toList();
    }

    /// Returns the current server log locations from `current_logfiles`, whose lines look like `stderr
    /// logs/postgresql-Mon.log`.
    private Set<Path> logs() throws IOException {
        Path current = data.resolve("current_logfiles");
        return Files.isRegularFile(current)
                ? Files.readAllLines(current, StandardCharsets.ISO_8859_1).stream()
                        .map(line -> Path.of(line.substring(line.indexOf(' ') + 1)))
                        .filter(file -> !file.isAbsolute())
                        .map(file -> data.resolve(file.getName(0)))
                        .collect(Collectors.toSet())
                : Set.of();
    }

    private static long sizeOf(Path entry) throws IOException {
        long size = 0;
        try {
            for (Path file : walk(entry)) {
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && !isExcluded(file)) {
                    size += Files.size(file);
                }
            }
        } catch (AccessDeniedException e) {
            LOG.debug("Cannot read {}; it will not be preserved", e.getFile());
        }
        return size;
    }

    /// Skips unreadable files, which PostgreSQL could not use either.
    private static void save(Path entry, Path to) throws IOException {
        try {
            copy(entry, to);
        } catch (AccessDeniedException e) {
            LOG.warn("Cannot read {}; it is not preserved", e.getFile());
        }
    }

    public boolean areSaved() {
        return Files.isDirectory(backup);
    }

    /// Restores the files into `directory`, replacing entries with the same names.
    public void restoreInto(Path directory) throws IOException {
        if (!areSaved()) {
            return;
        }
        for (Path entry : entries(backup)) {
            Path target = directory.resolve(entry.getFileName());
            delete(target);
            copy(entry, target);
        }
    }

    /// Deletes the saved files after they have been restored.
    public void discard() throws IOException {
        Path done = backup.resolveSibling("own-files.done");
        delete(done);
        if (areSaved()) {
            DurableFiles.move(backup, done);
            delete(done);
        }
    }

    static boolean isNodeLocal(String name) {
        boolean postgres = POSTGRES_ENTRIES.contains(name) || name.startsWith("pg_") || name.startsWith("pgbaton-");
        return CONFIGURATION_FILE.matcher(name).matches() || !postgres;
    }

    /// Copies a tree with its permissions and timestamps, without following links.
    private static void copy(Path from, Path to) throws IOException {
        for (Path file : walk(from)) {
            if (!isExcluded(file)) {
                DurableFiles.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }

    /// Excludes log files, core dumps and special files such as sockets.
    private static boolean isExcluded(Path file) {
        if (Files.isSymbolicLink(file) || Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        return !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                || EXCLUDED.matcher(file.getFileName().toString()).matches();
    }

    private static List<Path> walk(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> paths = Files.list(directory)) {
            return paths.sorted().toList();
        }
    }

    private static void delete(Path root) throws IOException {
        if (!Files.exists(root, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        List<Path> paths;
        try (Stream<Path> files = Files.walk(root)) {
            paths = files.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path file : paths) {
            Files.delete(file);
        }
    }
}
