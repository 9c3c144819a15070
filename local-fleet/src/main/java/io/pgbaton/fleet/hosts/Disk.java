package io.pgbaton.fleet.hosts;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A dedicated disk for one directory: an ext4 file system in an image file, which can fill up and fail like a real
/// disk.
public final class Disk implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final int MB = 600;

    /// Less than a WAL segment (16 MB), but enough for an agent's small files.
    private static final int MB_LEFT = 6;

    private final Path image;
    private final Path folder;

    private Disk(Path image, Path folder) {
        this.image = image;
        this.folder = folder;
    }

    /// Returns the reason why this machine does not support such disks, or empty if it does.
    public static Optional<String> missing() {
        if (!Files.exists(Path.of("/dev/loop-control")) || !Files.isDirectory(Path.of("/sys/fs/ext4"))) {
            return Optional.of("dedicated disks require loop devices and ext4, which this system lacks");
        }
        ExternalCommand.Ended tools = ExternalCommand.tryToRun(
                PATIENCE, List.of("sh", "-c", "command -v mkfs.ext4 && command -v fsck.ext4 && command -v findmnt"));
        return tools.status() == 0
                ? Optional.empty()
                : Optional.of("dedicated disks require mkfs.ext4 and findmnt: install e2fsprogs and util-linux");
    }

    /// Creates the file system in `image` and mounts it at `mountPoint`.
    public static Disk at(Path folder, Path image) {
        Folders.create(folder);
        Disk disk = new Disk(image, folder);
        shell("truncate -s " + MB + "M '" + image + "'; mkfs.ext4 -q -m 0 '" + image + "'");
        disk.mount();
        return disk;
    }

    /// Fills the disk until only a few megabytes are free.
    public void fill() {
        shell("free=$(df -m --output=avail '" + folder + "' | tail -n 1); fallocate -l $((free - " + MB_LEFT + "))M '"
                + filler() + "'");
    }

    public void empty() {
        shell("rm -f '" + filler() + "'");
    }

    /// Triggers an ext4 error, which remounts the file system read-only even if files are open.
    public void turnReadOnly() {
        Path trigger = Path.of("/sys/fs/ext4", device(), "trigger_fs_error");
        try {
            Files.writeString(trigger, "1");
        } catch (IOException e) {
            throw new FleetException("Cannot trigger a file system error at " + folder + ": " + e.getMessage(), e);
        }
    }

    /// Checks and remounts the file system. No file may be open.
    public void repair() {
        // Exit status 1 means that fsck corrected errors.
        shell("umount '" + folder + "'; fsck.ext4 -fy '" + image + "' || [ $? -eq 1 ]");
        mount();
    }

    /// Unmounts and deletes the disk. No file may be open. Idempotent.
    @Override
    public void close() {
        shell("! mountpoint -q '" + folder + "' || umount '" + folder + "'; rm -f '" + image + "'");
    }

    private void mount() {
        shell("mount -o loop,errors=remount-ro '" + image + "' '" + folder + "'");
    }

    private Path filler() {
        return folder.resolve("filler");
    }

    /// Returns the device name, such as `loop3`.
    private String device() {
        String source = ExternalCommand.run(PATIENCE, List.of("findmnt", "-n", "-o", "SOURCE", folder.toString()));
        return Path.of(source.strip()).getFileName().toString();
    }

    private static void shell(String script) {
        ExternalCommand.run(PATIENCE, List.of("sh", "-ec", script));
    }
}
