package io.pgbaton.agent.clone;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Detects mount points, which cannot be renamed.
final class MountPoints {

    private static final int MOUNT_POINT_FIELD = 4;

    private MountPoints() {}

    static boolean contain(Path directory) {
        try (Stream<String> lines = Files.lines(Path.of("/proc/self/mountinfo"))) {
            return lines.anyMatch(line -> mountPointOf(line).equals(directory.toString()));
        } catch (IOException | RuntimeException e) {
            return false;
        }
    }

    /// Extracts the mount point from a line of `mountinfo` (see proc(5)), where a space is written as `\040`.
    static String mountPointOf(String line) {
        String[] fields = line.split(" ", -1);
        return fields.length > MOUNT_POINT_FIELD
                ? fields[MOUNT_POINT_FIELD]
                        .replace("\\040", " ")
                        .replace("\\011", "\t")
                        .replace("\\134", "\\")
                : "";
    }
}
