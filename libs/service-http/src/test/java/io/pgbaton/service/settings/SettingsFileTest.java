package io.pgbaton.service.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsFileTest {

    @TempDir
    private Path directory = Path.of("");

    private SettingsFile read(String text) throws IOException {
        return SettingsFile.read(Files.writeString(directory.resolve("service.properties"), text));
    }

    @Test
    void spacingDoesNotChangeValues() throws IOException {
        Random random = new Random(1);
        List<String> blanks = List.of("", " ", "\t", "\u00A0", " \u00A0");
        for (int round = 0; round < 200; round++) {
            String text = Pattern.compile("_")
                    .matcher(
                            "\uFEFF_quarkus.http.host_=_127.0.0.1_\r\n_# comment\n_\n_PGBATON.Security.Roles.DBA_=_\"admin\"_")
                    .replaceAll(_ -> blanks.get(random.nextInt(blanks.size())));

            assertThat(read(text).values())
                    .isEqualTo(Map.of("quarkus.http.host", "127.0.0.1", "pgbaton.security.roles.DBA", "admin"));
        }
    }

    @Test
    void keepsPasswordAsWritten() throws IOException {
        assertThat(read("quarkus.datasource.password=\"a\" ").values()).containsValue("\"a\" ");
    }

    @Test
    void onlyTyposWithinMappedGroupAreFatal() throws IOException {
        SettingsFile file = read(
                "host=k\npgbaton.bus=${host}\n%prod.pgbaton.http.hosts[0]=a\npgbaton.buss=k\npgbaton.security.credentails=/x\nwrapped-password");

        List<KnownSettings.Unknown> unknown = new KnownSettings(List.of(), List.of()).unknownIn(file);

        assertThat(unknown).extracting(KnownSettings.Unknown::fatal).containsExactly(false, true, false);
        assertThat(unknown.toString())
                .contains("did you mean \"pgbaton.security.credentials\"")
                .doesNotContain("wrapped");
    }

    @Test
    void readsFileOfActiveProfile() throws IOException {
        Files.writeString(directory.resolve("service-prod.properties"), "pgbaton.bus=prod");
        Files.writeString(directory.resolve("service-lab.properties"), "pgbaton.bus=lab");

        assertThat(read("pgbaton.bus=base").withProfileFiles())
                .extracting(file -> file.values().get("pgbaton.bus"))
                .containsExactly("base", "prod");
        assertThat(read("quarkus.profile=lab").withProfileFiles().getLast().values())
                .containsValue("lab");
    }
}
