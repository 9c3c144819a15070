package io.pgbaton.fleet.hosts;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A dedicated disk for one directory: an ext4 file system in an image file, which can fill up and fail like a real
/// disk.
public final class Disk implements AutoCloseable {

    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(1);

    /// Less than a WAL segment (16 MB), but enough for an agent's small files.
    private static final int FREE_MB_WHEN_FULL = 6;

    private final Path image;
    private final Path mountPoint;

    private Disk(Path image, Path mountPoint) {
        this.image = image;
        this.mountPoint = mountPoint;
    }

    /// Returns the reason why this machine does not support such disks, or empty if it does.
    public static Optional<String> missing() {
        if (!Files.exists(Path.of("/dev/loop-control")) || !Files.isDirectory(Path.of("/sys/fs/ext4"))) {
            return Optional.of("dedicated disks require loop devices and ext4, which this system lacks");
        }
        ExternalCommand.Result tools = ExternalCommand.tryToRun(
                COMMAND_TIMEOUT,
                List.of("sh", "-c", "command -v mkfs.ext4 && command -v fsck.ext4 && command -v findmnt"));
        return tools.status() == 0
                ? Optional.empty()
                : Optional.of("dedicated disks require mkfs.ext4 and findmnt: install e2fsprogs and util-linux");
    }

    /// Creates the file system in `image` and mounts it at `mountPoint`.
    public static Disk at(Path mountPoint, Path image, long megabytes) {
        TestDirectories.create(mountPoint);
        Disk disk = new Disk(image, mountPoint);
        shell("truncate -s " + megabytes + "M '" + image + "'; mkfs.ext4 -q -m 0 '" + image + "'");
        disk.mount();
        return disk;
    }

    /// Fills the disk until only a few megabytes are free.
    public void fill() {
        shell("free=$(df -m --output=avail '" + mountPoint + "' | tail -n 1); fallocate -l $((free - "
                + FREE_MB_WHEN_FULL + "))M '" + filler() + "'");
    }

    /// Blocks all writes for `duration`, as a snapshot does.
    public void freeze(Duration duration) {
        shell("fsfreeze -f '" + mountPoint + "'; sleep " + duration.toSeconds() + "; fsfreeze -u '" + mountPoint + "'");
    }

    public void sync() {
        shell("sync -f '" + mountPoint + "'");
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
            throw new FleetException("Cannot trigger a file system error at " + mountPoint + ": " + e.getMessage(), e);
        }
    }

    /// Discards everything that was not synced, and mounts the file system again. Its users must have been killed.
    public void losePower() {
        requireOwnDevice();
        LinuxSyscalls.shutDownFileSystem(mountPoint);
        // A killed process may need a moment to close its files.
        shell("until umount '" + mountPoint + "'; do sleep 0.1; done");
        mount();
    }

    /// Without this disk, the mount point belongs to one of the machine's own file systems, which a shutdown would
    /// damage.
    private void requireOwnDevice() {
        try {
            String backing = Files.readString(Path.of("/sys/block", device(), "loop/backing_file"));
            if (Files.isSameFile(Path.of(backing.strip()), image)) {
                return;
            }
        } catch (IOException | FleetException _) {
            // Nothing is mounted there, or it is not a loop device.
        }
        throw new IllegalStateException(mountPoint + " is not the loop device of " + image);
    }

    /// Checks and remounts the file system. No file may be open.
    public void repair() {
        // Exit status 1 means that fsck corrected errors.
        shell("umount '" + mountPoint + "'; fsck.ext4 -fy '" + image + "' || [ $? -eq 1 ]");
        mount();
    }

    /// Unmounts and deletes the disk. No file may be open. Idempotent.
    @Override
    public void close() {
        shell("! mountpoint -q '" + mountPoint + "' || umount '" + mountPoint + "'; rm -f '" + image + "'");
    }

    private void mount() {
        shell("mount -o loop,errors=remount-ro '" + image + "' '" + mountPoint + "'");
    }

    private Path filler() {
        return mountPoint.resolve("filler");
    }

    /// Returns the device name, such as `loop3`.
    private String device() {
        String source =
                ExternalCommand.run(COMMAND_TIMEOUT, List.of("findmnt", "-n", "-o", "SOURCE", mountPoint.toString()));
        return Path.of(source.strip()).getFileName().toString();
    }

    private static void shell(String script) {
        ExternalCommand.run(COMMAND_TIMEOUT, List.of("sh", "-ec", script));
    }
}
