package io.pgbaton.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailoverSlotsSettingTest {

    @TempDir
    private Path directory = Path.of("");

    private List<String> load(String line) throws IOException {
        Path file = Files.writeString(directory.resolve("agent.conf"), """
                node_id=1
                node_name='n1'
                conninfo='host=db1 user=repmgr dbname=repmgr'
                data_directory='/srv/pg'
                cluster='orders'
                bus='127.0.0.1:9092'
                """ + line);
        return AgentFile.load(file).config().server().replication().failoverSlots();
    }

    @Test
    void parsesNamesAndPatterns() throws IOException {
        assertThat(load("")).isEmpty();
        assertThat(load("failover_slots = ''")).isEmpty();
        assertThat(load("failover_slots = 'Orders, cdc_**,*_eu_*,'")).containsExactly("orders", "cdc_*", "*_eu_*");
    }

    @Test
    void rejectsPatternsThatCannotMatchSlotName() {
        for (String value : List.of("a-b", "a b", "cdc.*", "*a*b*", "a".repeat(64))) {
            assertThatThrownBy(() -> load("failover_slots = '" + value + "'"), "%s", value)
                    .isInstanceOf(AgentConfigException.class)
                    .hasMessageContaining("failover_slots");
        }
    }
}
