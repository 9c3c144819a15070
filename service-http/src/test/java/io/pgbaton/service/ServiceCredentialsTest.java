package io.pgbaton.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.service.SecurityConfig.Choice;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A service looks at Kafka's port before any client of Kafka does, which would end it for lack of memory.
class ServiceCredentialsTest {

    private record Plain(
            Optional<Path> credentials,
            Optional<Path> authority,
            String signatures,
            boolean insecure,
            Choice https,
            Choice login,
            Map<String, String> roles)
            implements SecurityConfig {}

    private static ServiceCredentials withBusAt(String servers) {
        return new ServiceCredentials(
                new Plain(Optional.empty(), Optional.empty(), "off", true, Choice.OFF, Choice.OFF, Map.of()),
                new SmallRyeConfigBuilder()
                        .withDefaultValue("pgbaton.bus", servers)
                        .build());
    }

    @Test
    void aPortThatIsNoBrokersKeepsTheServiceFromStarting() throws IOException {
        try (ServerSocket web = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            Thread.ofPlatform().daemon().start(() -> answerOnce(web));
            String servers = "127.0.0.1:" + web.getLocalPort();

            assertThatThrownBy(() -> withBusAt(servers))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessage("pgbaton.bus: Kafka at " + servers + ": what answers at this port is no Kafka broker");
        }
    }

    @Test
    void aBrokerThatIsNotThereYetDoesNot() {
        assertThat(withBusAt("127.0.0.1:1").own()).isEmpty();
    }

    private static void answerOnce(ServerSocket server) {
        try (Socket client = server.accept()) {
            client.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            client.getInputStream().readAllBytes();
        } catch (IOException _) {
            // it has read what it needs
        }
    }
}
