package io.pgbaton.fleet.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.fleet.FleetException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the default sandbox path in a world-writable directory.
class FleetChoiceTest {

    @TempDir
    private Path shared = Path.of("");

    @Test
    void acceptsOwnDirectoryAndRejectsSymlink() throws Exception {
        Path own = Files.createDirectory(shared.resolve("own"));
        Path link = Files.createSymbolicLink(shared.resolve("link"), own);
        Path none = shared.resolve("none");

        assertThat(FleetChoice.unlessAnothers(own, "postgres")).isEqualTo(own);
        assertThat(FleetChoice.unlessAnothers(none, "postgres")).isEqualTo(none);
        assertThatThrownBy(() -> FleetChoice.unlessAnothers(link, "postgres"))
                .isInstanceOf(FleetException.class)
                .hasMessageContaining("Remove it");
    }
}
