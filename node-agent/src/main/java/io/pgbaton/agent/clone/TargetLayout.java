package io.pgbaton.agent.clone;

import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.credentials.AtomicFiles;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The locations of a clone's tablespaces and WAL directory. The locations of the replaced server take precedence
/// over the configured ones. `tablespaces` is keyed by the location on the source server.
public record TargetLayout(Map<Path, TargetDirectory> tablespaces, Optional<TargetDirectory> wal) {

    /// Belongs to the file system and is owned by root.
    static final String LOST_AND_FOUND = "lost+found";

    /// The entries that PostgreSQL creates in `pg_wal`.
    private static final Pattern WAL_ENTRY = Pattern.compile("[0-9A-F]{24}(\\.partial|\\.[0-9A-F]{8}\\.backup)?"
            + "|[0-9A-F]{8}\\.history|archive_status|summaries|xlogtemp\\.[0-9]+|RECOVERYXLOG|RECOVERYHISTORY");

    public TargetLayout {
        tablespaces = Map.copyOf(tablespaces);
    }

    /// Chooses the locations. `mapping` and `waldir` come from the configuration.
    public static TargetLayout plan(
            Map<String, Path> sourceTablespaces, Map<Path, Path> mapping, Optional<Path> waldir, ExistingLayout old) {
        Map<Path, TargetDirectory> targets = new LinkedHashMap<>();
        sourceTablespaces.forEach((oid, location) -> {
            Path target = Optional.ofNullable(old.tablespaces().get(oid))
                    .orElseGet(() -> mapping.getOrDefault(location, location));
            targets.put(location, new TargetDirectory(target, old.contains(target)));
        });
        return new TargetLayout(
                targets, waldir.or(old::wal).map(location -> new TargetDirectory(location, old.contains(location))));
    }

    /// Maps each source tablespace location to the directory to copy it into.
    public Map<Path, Path> mapping() {
        Map<Path, Path> mapping = new LinkedHashMap<>();
        tablespaces.forEach((location, target) -> mapping.put(location, target.stagingDirectory()));
        return mapping;
    }

    /// Returns the tablespace directories and the WAL directory.
    public List<TargetDirectory> all() {
        return Stream.concat(tablespaces.values().stream(), wal.stream()).toList();
    }

    /// Removes the staging directories left by an earlier clone.
    public void prepare() throws IOException {
        for (TargetDirectory target : all()) {
            if (target.occupied()) {
                DirectoryTrees.delete(target.stagingDirectory());
            }
        }
    }

    /// Moves the staged files into place and updates the links of the completed clone. The old server cannot be
    /// started afterwards.
    public void install(Path copy) throws IOException {
        for (TargetDirectory target : tablespaces.values()) {
            if (target.occupied()) {
                install(target, _ -> false);
                relink(copy.resolve("pg_tblspc"), target);
            }
        }
        if (wal.isPresent()) {
            installWal(copy.resolve("pg_wal"), wal.get());
        }
    }

    /// Deletes only entries that collide with new ones or match `replaced`. Other entries may belong to something
    /// else, such as the rollback data of `pg_upgrade` or another server's WAL.
    private static void install(TargetDirectory target, Predicate<String> replaced) throws IOException {
        if (!Files.isDirectory(target.stagingDirectory())) {
            return;
        }
        List<Path> newEntries = ExistingLayout.entries(target.stagingDirectory());
        Set<String> names =
                newEntries.stream().map(entry -> entry.getFileName().toString()).collect(Collectors.toSet());
        for (Path old : ExistingLayout.entries(target.location())) {
            String name = old.getFileName().toString();
            if ((names.contains(name) || replaced.test(name))
                    && !name.equals(TargetDirectory.COPY)
                    && !name.equals(LOST_AND_FOUND)) {
                DirectoryTrees.discard(old);
            }
        }
        for (Path entry : newEntries) {
            move(entry, target.location().resolve(entry.getFileName()));
        }
        Files.delete(target.stagingDirectory());
    }

    private static void relink(Path links, TargetDirectory target) throws IOException {
        for (Path link : ExistingLayout.entries(links)) {
            if (Files.isSymbolicLink(link) && Files.readSymbolicLink(link).equals(target.stagingDirectory())) {
                Files.delete(link);
                Files.createSymbolicLink(link, target.location());
            }
        }
    }

    /// Installs the WAL directory. A restore tool may have put the WAL inside the copy.
    private static void installWal(Path inCopy, TargetDirectory target) throws IOException {
        if (Files.isDirectory(inCopy, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectories(target.stagingDirectory());
            for (Path entry : ExistingLayout.entries(inCopy)) {
                move(entry, target.stagingDirectory().resolve(entry.getFileName()));
            }
        }
        if (target.occupied()) {
            install(target, WAL_ENTRY.asMatchPredicate());
        }
        DirectoryTrees.delete(inCopy);
        Files.createSymbolicLink(inCopy, target.location());
    }

    private static void move(Path from, Path to) throws IOException {
        try {
            AtomicFiles.move(from, to);
        } catch (AtomicMoveNotSupportedException e) {
            copy(from, to);
            DirectoryTrees.delete(from);
        }
    }

    /// Copies a tree with its permissions and timestamps, without following links.
    static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            Iterator<Path> all = files.iterator();
            while (all.hasNext()) {
                Path file = all.next();
                DurableFiles.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }
}
