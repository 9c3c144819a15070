package io.pgbaton.agent.pooler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.fleet.process.OsUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PgBouncerDatabaseFileTest {

    private static final Conninfo PRIMARY = Conninfo.parse("host=db2 port=5433");
    private static final List<String> APP = List.of("app");
    private static final String ADDED = "app = host=db2 port=5433 dbname=app\n";

    @Test
    void addsMissingEntriesAndOptions() throws IOException {
        assertThat(rewrite("")).isEqualTo("[databases]\n" + ADDED);
        assertThat(rewrite("other = host=db1")).isEqualTo("other = host=db1\n" + ADDED);
        assertThat(rewrite("[users]\napp = pool_mode=session\n"))
                .isEqualTo("[users]\napp = pool_mode=session\n[databases]\n" + ADDED);
        assertThat(rewrite("[databases] app = pool_size=5\r\n"))
                .isEqualTo("[databases] app = pool_size=5 host=db2 port=5433\r\n");
        assertThat(rewrite("app =\r\n")).isEqualTo("app =host=db2 port=5433\r\n");
    }

    @Test
    void removesHeaderOfOlderAgents() throws IOException {
        assertThat(rewrite("; written by pgbaton: changes are lost\n[databases]\napp = host=db1 port=1 dbname=app\n"))
                .isEqualTo("[databases]\n" + ADDED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"password='SECRET", "password=SECRET host", "password='SECRET'x", "SECRET"})
    void rejectsInvalidEntryWithoutQuotingIt(String options) {
        assertThatThrownBy(() -> rewrite("app = " + options))
                .hasMessage("the entry of database app is not a list of key=value options");
    }

    @Test
    void keepsLinkOwnerModeAndEncoding(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("real.ini"), "\ufeffapp = host=a.longer.name password=é中\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw----"));
        OsUser.forServers().own(file);
        PosixFileAttributes before = Files.readAttributes(file, PosixFileAttributes.class);

        PgBouncerDatabaseFile.pointTo(Files.createSymbolicLink(directory.resolve("link.ini"), file), APP, PRIMARY);

        PosixFileAttributes after = Files.readAttributes(file, PosixFileAttributes.class);
        assertThat(Files.readString(file)).isEqualTo("app = host=db2 password=é中 port=5433\n");
        assertThat(List.of(after.owner(), after.group(), after.permissions()))
                .isEqualTo(List.of(before.owner(), before.group(), before.permissions()));
    }

    /// Generates each file twice from one seed, with the old and with the new address.
    @Test
    void changesOnlyTheAddressInRandomFiles() throws IOException {
        for (int seed = 0; seed < 2_000; seed++) {
            String expected = randomFile(new Random(seed), "db2", "5433");
            String host = List.of("db1", "'db 1'", "a,b", "/run/postgresql").get(seed % 4);
            String mark = seed % 3 == 0 ? "\u00ef\u00bb\u00bf" : "";

            assertThat(rewrite(mark + randomFile(new Random(seed), host, "'5432'")))
                    .as("seed %d", seed)
                    .isEqualTo(expected);
            assertThat(rewrite(expected)).as("seed %d", seed).isEqualTo(expected);
        }
    }

    private static String randomFile(Random random, String host, String port) {
        List<String> lines = new ArrayList<>(List.of(
                "",
                "; app = host=db1",
                "# [users] isn't here",
                "%include /etc/more.ini",
                "* = host=db1",
                "app2 = " + randomOptions(random, "db1", "5432"),
                pick(random, "app=", "  app = ", "app\t=\t", "'app' = ")
                        + randomOptions(random, host, port)
                        + pick(random, "", " ", "\t")));
        Collections.shuffle(lines, random);
        lines.addFirst(pick(random, "[databases]", ""));
        lines.add(pick(random, "", "[users]\napp = pool_mode=session"));
        return String.join(pick(random, "\n", "\r\n"), lines);
    }

    private static String randomOptions(Random random, String host, String port) {
        StringBuilder quoted = new StringBuilder("'");
        for (int count = random.nextInt(8); count >= 0; count--) {
            quoted.append(pick(random, "''", " ", " host=x ", "port=1", "\\", ";", "#", "[users]", "\u0085", "$1"));
        }
        List<String> options = new ArrayList<>(List.of(
                "host" + pick(random, "=", " = ") + host,
                "port" + pick(random, "=", " =") + port,
                "password=" + pick(random, quoted + "'", "it's", "host=x", "a\\"),
                "dbname=host",
                "pool_size=7"));
        Collections.shuffle(options, random);
        return String.join(pick(random, " ", "   "), options);
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static String rewrite(String content) throws IOException {
        return PgBouncerDatabaseFile.rewrite(content, APP, PRIMARY);
    }
}
