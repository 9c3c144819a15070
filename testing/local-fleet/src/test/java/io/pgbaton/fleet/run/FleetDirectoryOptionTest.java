package io.pgbaton.fleet.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.fleet.FleetException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the default sandbox path in a world-writable directory.
class FleetDirectoryOptionTest {

    @TempDir
    private Path shared = Path.of("");

    @Test
    void acceptsOwnDirectoryAndRejectsSymlink() throws Exception {
        Path own = Files.createDirectory(shared.resolve("own"));
        Path link = Files.createSymbolicLink(shared.resolve("link"), own);
        Path none = shared.resolve("none");

        assertThat(FleetDirectoryOption.requireTrustedOwner(own, "postgres")).isEqualTo(own);
        assertThat(FleetDirectoryOption.requireTrustedOwner(none, "postgres")).isEqualTo(none);
        assertThatThrownBy(() -> FleetDirectoryOption.requireTrustedOwner(link, "postgres"))
                .isInstanceOf(FleetException.class)
                .hasMessageContaining("Remove it");
    }
}
