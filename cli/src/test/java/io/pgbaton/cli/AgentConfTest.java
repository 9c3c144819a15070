package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AgentConfTest {

    @ParameterizedTest
    @ValueSource(strings = {"''", "x", "\\'", "a=b "})
    void parsesMegabyteValue(String piece, @TempDir Path directory) throws IOException {
        String million = piece.repeat(1_000_000 / piece.length());
        Path file = Files.writeString(directory.resolve("a.conf"), "conninfo = 'password=" + million + "'\n");
        assertThat(AgentConf.read(file).dump()).isNotNull();
    }

    @Test
    void rejectsDuplicateSetting(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("a.conf"), "node_id = 1\n\nnode_id = 2\n");
        assertThatThrownBy(() -> AgentConf.read(file))
                .isInstanceOf(CommandFailed.class)
                .hasMessageContaining("line 3: node_id is already set in line 1");
    }

    @Test
    void mergesRepeatedTablespaceMappings(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("repmgr.conf"),
                "node_id=1\ntablespace_mapping='/a=/b'\ntablespace_mapping='/c=/d'\n");
        assertThat(AgentConf.read(file).dump()).containsExactly("node_id|1", "tablespace_mapping|/a=/b,/c=/d");
    }

    @Test
    void readsIncludedFiles(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("common.conf"), "cluster = orders\ninclude = 'node.conf'\n");
        Path node =
                Files.writeString(directory.resolve("node.conf"), "include_if_exists = 'absent.conf'\nnode_id = 2\n");
        Path file = Files.writeString(directory.resolve("agent.conf"), "include = 'common.conf'\n");

        AgentConf conf = AgentConf.read(file);

        assertThat(conf.cluster()).contains(new ClusterId("orders"));
        assertThat(conf.node()).contains(new NodeId(2));
        Files.writeString(file, "node_id = 3\n", StandardOpenOption.APPEND);
        assertThatThrownBy(() -> AgentConf.read(file))
                .hasMessageContaining("line 2: node_id is already set in " + node + ", line 2");
    }

    @Test
    void dumpMasksDoubleQuotedPassword(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("agent.conf"), "sasl.jaas.config = 'Plain username=\"a\" password=\"b c\";'\n");
        assertThat(AgentConf.read(file).dump())
                .containsExactly("sasl.jaas.config|Plain username=\"a\" password=********;");
    }

    @Test
    void readsRepmgrConfByRepmgrRulesUnlessAnAgentUsesIt(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("repmgr.conf"), "cluster='Old Name'\nnode_id=1\nnode_id=2\nlocation='a\\\\b'\n");
        assertThat(AgentConf.read(file).node()).contains(new NodeId(2));
        assertThat(AgentConf.read(file).cluster()).isEmpty();
        assertThat(AgentConf.read(file).setting("location")).contains("a\\b");

        Files.writeString(file, "bus='kafka:9092'\nlocation='a\\\\b'\n");
        assertThat(AgentConf.read(file).setting("location")).contains("a\\\\b");
    }
}
