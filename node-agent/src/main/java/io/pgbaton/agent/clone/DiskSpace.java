package io.pgbaton.agent.clone;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Checks that there is enough disk space for a clone in addition to the old data, which is removed only after the
/// clone is complete.
public final class DiskSpace {

    /// Allowance for WAL and data written during the copy.
    private static final long RESERVE = 64L << 20;

    private DiskSpace() {}

    /// Returns an error for the first file system with too little free space, if any. `bytes` is the size needed at
    /// each path.
    public static Optional<String> shortage(Map<Path, Long> bytes) throws IOException {
        Map<FileStore, Long> needed = new LinkedHashMap<>();
        Map<FileStore, Path> paths = new LinkedHashMap<>();
        for (Map.Entry<Path, Long> one : bytes.entrySet()) {
            Path path = existing(one.getKey());
            FileStore disk = Files.getFileStore(path);
            needed.merge(disk, one.getValue() + RESERVE, Long::sum);
            paths.putIfAbsent(disk, path);
        }
        for (Map.Entry<FileStore, Long> disk : needed.entrySet()) {
            long free = disk.getKey().getUsableSpace();
            if (free < disk.getValue()) {
                return Optional.of("the clone needs " + megabytes(disk.getValue()) + " at " + paths.get(disk.getKey())
                        + " in addition to the existing data, but only " + megabytes(free)
                        + " are free; free up disk space, or remove the old data and run `pgbaton standby clone`");
            }
        }
        return Optional.empty();
    }

    private static Path existing(Path path) {
        Path current = path.toAbsolutePath();
        while (!Files.exists(current) && current.getParent() != null) {
            current = current.getParent();
        }
        return current;
    }

    private static String megabytes(long bytes) {
        return ((bytes >> 20) + 1) + " MB";
    }
}
