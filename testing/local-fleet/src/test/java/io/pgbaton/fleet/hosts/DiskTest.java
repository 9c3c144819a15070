package io.pgbaton.fleet.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("tools")
class DiskTest {

    @TempDir
    private Path root;

    @BeforeEach
    void requireLoopDevices() {
        String missing = HostRequirements.missing().or(Disk::missing).orElse("");
        assumeTrue(missing.isEmpty(), missing);
    }

    @Test
    void powerLossKeepsOnlySyncedData() throws IOException {
        Path file = root.resolve("disk/file");
        try (Disk disk = Disk.at(root.resolve("disk"), root.resolve("image"), 50)) {
            Files.writeString(file, "synced");
            disk.sync();
            Files.writeString(file, " and cached", StandardOpenOption.APPEND);

            disk.losePower();

            assertThat(file).hasContent("synced");
        }
    }

    /// The outer disk takes the damage if the check fails.
    @Test
    void powerLossRefusesAnotherFileSystem() throws IOException {
        Path outer = root.resolve("outer");
        try (Disk _ = Disk.at(outer, root.resolve("outer.img"), 50)) {
            Disk inner = Disk.at(outer.resolve("inner"), root.resolve("inner.img"), 50);
            inner.close();

            assertThatThrownBy(inner::losePower).hasMessageContaining("is not the loop device");
            assertThat(Files.writeString(outer.resolve("file"), "x")).hasContent("x");
        }
    }

    @Test
    void canBeFilledMadeReadOnlyAndRepaired() throws IOException {
        Path mountPoint = root.resolve("folder");
        try (Disk disk = Disk.at(mountPoint, root.resolve("image"), 600)) {
            disk.fill();
            assertThatThrownBy(() -> Files.write(mountPoint.resolve("segment"), new byte[16 << 20]))
                    .isInstanceOf(IOException.class);
            Files.deleteIfExists(mountPoint.resolve("segment"));
            Files.writeString(mountPoint.resolve("small"), "fits");
            disk.empty();
            Files.write(mountPoint.resolve("segment"), new byte[16 << 20]);

            disk.turnReadOnly();
            assertThatThrownBy(() -> Files.writeString(mountPoint.resolve("other"), "x"))
                    .isInstanceOf(IOException.class);
            disk.repair();
            Files.writeString(mountPoint.resolve("other"), "x");
        }
        assertThat(mountPoint).isEmptyDirectory();
        assertThat(root.resolve("image")).doesNotExist();
    }
}
