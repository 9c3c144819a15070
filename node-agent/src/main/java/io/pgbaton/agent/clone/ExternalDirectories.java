package io.pgbaton.agent.clone;

import io.pgbaton.agent.state.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Records the directories outside the data directory that a clone fills: tablespaces and a separate WAL directory.
/// They are recorded before copying, so that cleanup after an interrupted clone empties only directories that were
/// empty before.
public final class ExternalDirectories {

    private final Path file;

    public ExternalDirectories(Path stateDirectory) {
        this.file = stateDirectory.resolve("copying-into");
    }

    /// Records the directories. Fails if one of them is not empty.
    public void begin(List<Path> directories) throws IOException {
        clear();
        for (Path directory : directories) {
            if (Files.exists(directory) && !DirectoryTrees.entries(directory).isEmpty()) {
                throw new IOException("the target directory " + directory + " is not empty; empty it, or choose"
                        + " another directory with tablespace_mapping");
            }
        }
        if (!directories.isEmpty()) {
            DurableFiles.replace(
                    file,
                    String.join("\n", directories.stream().map(Path::toString).toList()) + "\n");
        }
    }

    /// Forgets the directories once the clone is complete.
    public void done() throws IOException {
        DurableFiles.delete(file);
    }

    /// Empties the directories of an interrupted clone.
    public void clear() throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        for (String line : Files.readAllLines(file)) {
            Path directory = Path.of(line);
            if (Files.isDirectory(directory)) {
                for (Path entry : DirectoryTrees.entries(directory)) {
                    DirectoryTrees.delete(entry);
                }
            }
        }
        done();
    }
}
