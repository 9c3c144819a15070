package io.pgbaton.agent.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Channel binding keeps libpq before version 16 from sending the password to a rogue server.
class ChannelBindingTest {

    @TempDir
    private Path directory = Path.of("");

    private AgentConfig load(String more, String withPassword, int major) throws IOException {
        Path data = Files.createDirectories(directory.resolve("data"));
        Files.writeString(data.resolve("PG_VERSION"), major + "\n");
        Path passfile = Files.writeString(directory.resolve("pgpass"), "*:5432:*:" + withPassword + ":secret\n");
        Path file = Files.writeString(directory.resolve("agent.conf"), """
                node_id=1
                node_name='n1'
                cluster='orders'
                bus='127.0.0.1:9092'
                conninfo='host=db1 user=pgbaton %s'
                data_directory='%s'
                passfile='%s'
                """.formatted(more, data, passfile));
        return AgentFile.load(file).config();
    }

    @ParameterizedTest
    @CsvSource({
        "sslmode=require, pgbaton, require, 0",
        "sslmode=verify-ca, *, require, 0",
        "sslmode=verify-full require_auth=scram-sha-256, pgbaton, require, 0",
        // requiring it here would reject servers that use no password authentication
        "sslmode=verify-full, another, '', 0",
        "sslmode=verify-full sslcert=/etc/own.crt, another, '', 0",
        "sslmode=verify-full sslcert=/etc/own.crt, pgbaton, '', 1",
        "sslmode=require require_auth=md5, pgbaton, '', 1",
        "sslmode=require channel_binding=prefer, pgbaton, prefer, 1",
        "sslmode=prefer, pgbaton, '', 1",
        "'', pgbaton, '', 1"
    })
    void requiresChannelBindingOrWarns(String more, String withPassword, String binding, int dangers)
            throws IOException {
        AgentConfig config = load(more, withPassword, 15);

        assertThat(config.node().login().get("channel_binding").orElse("")).isEqualTo(binding);
        assertThat(config.securityWarnings()).hasSize(dangers).allMatch(line -> line.contains("in cleartext"));
    }

    @Test
    void noWarningWithLibpq16() throws IOException {
        assertThat(load("", "pgbaton", 16).securityWarnings()).isEmpty();
    }
}
