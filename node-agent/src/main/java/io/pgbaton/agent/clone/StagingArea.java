package io.pgbaton.agent.clone;

import io.pgbaton.agent.state.DurableFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The directory in which a clone is staged before it replaces the data directory. The old data is kept until the
/// clone is complete.
public sealed interface StagingArea {

    /// Files with these names are created and removed by the agent.
    String COPY = "pgbaton-clone";

    String REPLACED = "pgbaton-replaced";

    /// Returns the directory to copy into.
    Path copy();

    /// Creates the staging directory, empty and sealed.
    void prepare() throws IOException;

    /// Replaces the data directory. The copy must be complete, synced and unsealed.
    void install() throws IOException;

    /// Whether a complete copy is waiting to be installed, because the previous agent exited just before doing so.
    boolean isComplete();

    /// Removes the remains of an incomplete copy.
    void clear() throws IOException;

    /// Stages next to the data directory, or inside it if the data directory cannot be renamed.
    static StagingArea of(Path dataDirectory) throws IOException {
        Path real = resolved(dataDirectory);
        Path parent = real.getParent();
        return parent != null && Files.isWritable(parent) && !MountPoints.contain(real)
                ? new Sibling(real, parent)
                : new Nested(real);
    }

    /// Resolves symbolic links, so that the target is replaced and not the link.
    private static Path resolved(Path path) throws IOException {
        if (Files.exists(path)) {
            return path.toRealPath();
        }
        return Files.isSymbolicLink(path)
                ? path.resolveSibling(Files.readSymbolicLink(path)).normalize()
                : path.toAbsolutePath();
    }

    /// Installs the copy with two renames.
    record Sibling(Path directory, Path parent) implements StagingArea {
        @Override
        public Path copy() {
            return sibling(COPY);
        }

        @Override
        public void prepare() throws IOException {
            clear();
            Files.createDirectory(copy());
            CopySeal.seal(copy());
        }

        @Override
        public void install() throws IOException {
            Path replaced = sibling(REPLACED);
            if (Files.exists(directory)) {
                removeReplaced(replaced);
                DirectoryTrees.move(directory, replaced);
            }
            DirectoryTrees.move(copy(), directory);
            DurableFiles.sync(parent);
            removeReplaced(replaced);
        }

        @Override
        public boolean isComplete() {
            try {
                return Files.isRegularFile(copy().resolve("PG_VERSION")) && !CopySeal.isSealed(copy());
            } catch (IOException e) {
                return false;
            }
        }

        @Override
        public void clear() throws IOException {
            DirectoryTrees.delete(copy());
            removeReplaced(sibling(REPLACED));
        }

        private Path sibling(String suffix) {
            return parent.resolve(directory.getFileName() + "." + suffix);
        }
    }

    /// Installs the copy entry by entry while the data directory is sealed. `PG_VERSION`, which marks a data
    /// directory, is removed first and installed last.
    record Nested(Path directory) implements StagingArea {
        private static final String VERSION = "PG_VERSION";

        @Override
        public Path copy() {
            return directory.resolve(COPY);
        }

        @Override
        public void prepare() throws IOException {
            if (Files.isDirectory(directory)) {
                clear();
            }
            Files.createDirectories(copy());
            CopySeal.seal(copy());
        }

        @Override
        public void install() throws IOException {
            Path replaced = directory.resolve(REPLACED);
            if (!isComplete()) {
                CopySeal.seal(directory);
                moveOut(replaced);
                moveIn();
            }
            CopySeal.unseal(directory);
            DirectoryTrees.delete(copy());
            removeReplaced(replaced);
        }

        private void moveOut(Path replaced) throws IOException {
            Files.createDirectories(replaced);
            if (Files.exists(directory.resolve(VERSION))) {
                DirectoryTrees.move(directory.resolve(VERSION), replaced.resolve(VERSION));
            }
            for (Path old : dataEntries()) {
                try {
                    DirectoryTrees.move(old, replaced.resolve(old.getFileName()));
                } catch (AccessDeniedException e) {
                    // Another user's directory can be renamed, but not moved to a different parent.
                    Path renamed = directory.resolve(REPLACED + "-" + old.getFileName());
                    DirectoryTrees.move(old, renamed);
                    DirectoryTrees.discard(renamed);
                }
            }
        }

        private void moveIn() throws IOException {
            for (Path entry : DirectoryTrees.entries(copy())) {
                if (!entry.endsWith(VERSION)) {
                    DirectoryTrees.move(entry, directory.resolve(entry.getFileName()));
                }
            }
            DirectoryTrees.move(copy().resolve(VERSION), directory.resolve(VERSION));
        }

        /// Whether only unsealing remains. At any earlier point, old and new entries cannot be distinguished,
        /// so the clone is repeated.
        @Override
        public boolean isComplete() {
            try {
                return Files.exists(directory.resolve(VERSION))
                        && Files.isDirectory(copy())
                        && !Files.exists(copy().resolve(VERSION))
                        && CopySeal.isSealed(directory);
            } catch (IOException e) {
                return false;
            }
        }

        @Override
        public void clear() throws IOException {
            Path replaced = directory.resolve(REPLACED);
            boolean interrupted = Files.exists(replaced) && !Files.exists(directory.resolve(VERSION));
            if (interrupted) {
                for (Path entry : dataEntries()) {
                    DirectoryTrees.discard(entry);
                }
            }
            DirectoryTrees.delete(copy());
            removeReplaced(replaced);
        }

        private Iterable<Path> dataEntries() throws IOException {
            return DirectoryTrees.entries(directory).stream()
                    .filter(entry -> !entry.endsWith(COPY)
                            && !entry.getFileName().toString().startsWith(REPLACED)
                            && !entry.endsWith(TargetLayout.LOST_AND_FOUND))
                    .toList();
        }
    }

    /// Seals the old directory first, so that PostgreSQL cannot start on it while it is partly deleted.
    private static void removeReplaced(Path replaced) throws IOException {
        if (Files.exists(replaced)) {
            CopySeal.seal(replaced);
            DirectoryTrees.discard(replaced);
        }
    }
}
