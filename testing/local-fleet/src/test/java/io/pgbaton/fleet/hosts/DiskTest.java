package io.pgbaton.fleet.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("tools")
class DiskTest {

    @TempDir
    private Path root;

    @Test
    void canBeFilledMadeReadOnlyAndRepaired() throws IOException {
        String missing = HostRequirements.missing().or(Disk::missing).orElse("");
        assumeTrue(missing.isEmpty(), missing);
        Path mountPoint = root.resolve("folder");
        try (Disk disk = Disk.at(mountPoint, root.resolve("image"))) {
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
