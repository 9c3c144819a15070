package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("agent")
class AutoConfTest {

    @TempDir
    private Path directory = Path.of("");

    private Path file = Path.of("");
    private AutoConf conf = new AutoConf(file);

    @BeforeEach
    void setUp() {
        file = directory.resolve("postgresql.auto.conf");
        conf = new AutoConf(file);
    }

    @Test
    void parsesLinesLikePostgres() throws IOException {
        Files.writeString(file, """
                # recovery_target = 'no'
                Recovery_Target_Time '2020-01-01'  # without an equals sign
                a = 1
                a = two # the last one counts
                b = 'it''s \\\\ \\'quoted\\' # here'
                """);
        assertThat(conf.get("recovery_target_time")).contains("2020-01-01");
        assertThat(conf.get("recovery_target")).isEmpty();
        assertThat(conf.get("a")).contains("two");
        assertThat(conf.get("b")).contains("it's \\ 'quoted' # here");
    }

    @Test
    void preservesOtherLinesByteForByte() throws IOException {
        byte[] latin = "other = 'Z\u00fcrich'\n".getBytes(StandardCharsets.ISO_8859_1);
        Files.write(file, latin);
        conf.set(Map.of("a", "Z\u00fcrich"));
        assertThat(conf.get("a")).contains("Z\u00fcrich");
        conf.remove("a");
        assertThat(Files.readAllBytes(file)).isEqualTo(latin);
    }

    @Test
    void randomValuesRoundTrip() throws IOException {
        Random random = new Random(14);
        for (int round = 0; round < 300; round++) {
            StringBuilder value = new StringBuilder();
            random.ints(random.nextInt(20), 0, 9).forEach(i -> value.append("'\\\"#= a\u00e9%".charAt(i)));
            conf.set(Map.of("x", value.toString()));
            assertThat(conf.get("x")).contains(value.toString());
        }
        String million = "'\\".repeat(500_000);
        conf.set(Map.of("x", million));
        assertThat(conf.get("x")).contains(million);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\nfsync = off", "a\rb", "a\0b"})
    void rejectsValueWithLineBreakOrNul(String value) throws IOException {
        Files.writeString(file, "a = 1\n");

        assertThatThrownBy(() -> conf.set(Map.of("x", value)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("x cannot be set");

        assertThat(file).hasContent("a = 1");
    }

    /// Uses `postgres -C` to read the value as a starting server would.
    @Test
    void postgresReadsWrittenValues() throws IOException {
        PostgresBinaries binaries = PostgresBinaries.find();
        Path data = TestDirectories.temporary("autoconf");
        try {
            Files.writeString(data.resolve("postgresql.conf"), "");
            Files.writeString(data.resolve("PG_VERSION"), binaries.majorVersion() + "\n");
            for (int seed = 0; seed < 60; seed++) {
                String value = randomValue(new Random(seed));
                new AutoConf(data.resolve("postgresql.auto.conf")).set(Map.of("restore_command", value, "port", "5"));
                OsUser.forServers().own(data);
                String read = ExternalCommand.run(
                        Duration.ofSeconds(60),
                        OsUser.forServers()
                                .command(List.of(
                                        binaries.program("postgres"), "-D", data.toString(), "-C", "restore_command")));
                assertThat(read).as("seed %d", seed).isEqualTo(value + "\n");
            }
        } finally {
            TestDirectories.delete(data);
        }
    }

    /// Returns mostly characters that are special in this file format, and no line breaks.
    private static String randomValue(Random random) {
        StringBuilder value = new StringBuilder();
        for (int i = random.nextInt(40); i >= 0; i--) {
            int any = random.nextInt(1, 0xd7ff);
            boolean special = random.nextInt(3) > 0 || any == '\n' || any == '\r';
            value.append(special ? "'\\\"#= \t%nrbf01$`{}".charAt(random.nextInt(18)) : (char) any);
        }
        return value.toString();
    }
}
