package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.config.Conninfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PassfileTest {

    @Test
    void readsPasswordFileLikeLibpq(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("pgpass"), """
                # comment
                other:*:*:repmgr:wrong
                db\\:1:5433:*:repmgr:with\\:colon
                colon:*:*:*:ends:here
                *:*:*:*:last
                """);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        Conninfo first = Conninfo.parse("host='db:1' port=5433 user=repmgr");
        assertThat(Passfile.lookUp(file, first, "x")).contains("with:colon");
        assertThat(Passfile.lookUp(file, Conninfo.parse("host=z user=u"), "x")).contains("last");
        assertThat(Passfile.lookUp(file, Conninfo.parse("host=colon user=u"), "x"))
                .contains("ends");
        assertThat(Passfile.lookUp(directory.resolve("none"), first, "x")).isEmpty();

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        assertThat(Passfile.lookUp(file, first, "x"))
                .as("the file is readable by other users")
                .isEmpty();
    }
}
