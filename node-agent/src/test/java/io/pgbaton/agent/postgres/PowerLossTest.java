package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.fleet.hosts.Disk;
import io.pgbaton.fleet.hosts.HostRequirements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node's own files survive a power loss during and after a rebuild.
@Tag("agent")
class PowerLossTest {

    @Test
    void keepsSavedAndRestoredFiles(@TempDir Path root) throws IOException {
        String missing = HostRequirements.missing().or(Disk::missing).orElse("");
        assumeTrue(missing.isEmpty(), missing);
        try (Disk disk = Disk.at(root.resolve("disk"), root.resolve("image"), 200)) {
            Path data = Files.createDirectories(root.resolve("disk/data"));
            Path state = Files.createDirectories(root.resolve("disk/state"));
            Path copy = Files.createDirectories(root.resolve("disk/copy"));
            Files.writeString(data.resolve("PG_VERSION"), "15");
            Files.writeString(data.resolve("pg_hba.conf"), "own rules");
            Files.writeString(Files.createDirectory(data.resolve("conf.d")).resolve("10.conf"), "own settings");
            disk.sync();
            PreservedFiles preserved = new PreservedFiles(data, state);

            preserved.save();
            // The agent syncs its marker next, which commits the directory entries without the contents.
            DurableFiles.replace(state.resolve("rebuilding"), "clone");
            disk.losePower();
            preserved.restoreInto(copy);
            preserved.discard();
            DurableFiles.delete(state.resolve("rebuilding"));
            disk.losePower();

            assertThat(copy.resolve("pg_hba.conf")).hasContent("own rules");
            assertThat(copy.resolve("conf.d/10.conf")).hasContent("own settings");
        }
    }
}
