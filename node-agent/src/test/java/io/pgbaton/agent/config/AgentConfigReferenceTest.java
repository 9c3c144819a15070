package io.pgbaton.agent.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.conf.ConfFile;
import io.pgbaton.fleet.access.ConfigurationReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Generates the agent's table of the configuration reference. The descriptions are maintained on the page.
class AgentConfigReferenceTest {

    @Test
    void listsEverySettingThatTheAgentReads(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("agent.conf"), """
            node_id=1
            node_name='orders-1'
            conninfo='host=db1 user=pgbaton dbname=postgres'
            data_directory='/srv/pg'
            cluster='orders'
            bus='127.0.0.1:9092'
            upstream_node_id=2
            pgbouncer='host=127.0.0.1 port=6432 user=pgbaton dbname=pgbouncer'
            pgbouncer_database_file='/etc/pgbouncer/databases.ini'
            pgbouncer_databases='app'
            """);
        SettingsReader reader = new SettingsReader(ConfFile.read(file));
        AgentFile.load(reader);
        Map<String, String> descriptions = ConfigurationReference.descriptions();
        assertThat(descriptions.keySet()).containsAll(reader.definitions().keySet());

        StringBuilder table = new StringBuilder(
                "| Setting | Type | Default | Limits | Description |\n| --- | --- | --- | --- | --- |");
        new TreeMap<>(reader.definitions())
                .forEach((name, definition) -> table.append("\n| `%s` | %s | %s | %s | %s |"
                        .formatted(
                                name,
                                definition.type(),
                                definition.defaultValue().isEmpty() ? "–" : "`" + definition.defaultValue() + "`",
                                definition.limits().isEmpty() ? "–" : definition.limits(),
                                descriptions.get(name))));

        assertThat(ConfigurationReference.table("agent", table.toString()))
                .as("regenerate with -Dpgbaton.docs.write=true")
                .isEqualTo(table.toString());
    }

    @Test
    void listsEverySettingOfTheSampleFile() throws IOException {
        String sample = Files.readString(Path.of("..", "distribution", "src", "conf", "agent.conf"));
        List<String> names = Pattern.compile("(?m)^#?([a-z_]+)=")
                .matcher(sample)
                .results()
                .map(line -> line.group(1))
                .toList();

        assertThat(names)
                .isNotEmpty()
                .isSubsetOf(ConfigurationReference.descriptions().keySet());
    }
}
