package io.pgbaton.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.service.SecurityConfig.Choice;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A service checks the Kafka port before it creates a client. A Kafka client would run out of memory on a response
/// in another protocol.
class ServiceCredentialsTest {

    record TestSecurityConfig(
            Optional<Path> credentials,
            Optional<Path> authority,
            String signatures,
            boolean insecure,
            Choice https,
            Choice login,
            Map<String, String> roles)
            implements SecurityConfig {}

    private static ServiceCredentials withKafkaAt(String servers) {
        return new ServiceCredentials(
                new TestSecurityConfig(
                        Optional.empty(), Optional.empty(), "off", true, Choice.OFF, Choice.OFF, Map.of()),
                new SmallRyeConfigBuilder()
                        .withDefaultValue("pgbaton.bus", servers)
                        .build());
    }

    @Test
    void failsToStartIfPortIsNotKafkaBroker() throws IOException {
        try (ServerSocket web = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            Thread.ofPlatform().daemon().start(() -> respondOnce(web));
            String servers = "127.0.0.1:" + web.getLocalPort();

            assertThatThrownBy(() -> withKafkaAt(servers))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessage("pgbaton.bus: cannot use Kafka at " + servers
                            + ": the service on this port is not a Kafka broker");
        }
    }

    @Test
    void startsIfBrokerIsUnavailable() throws IOException {
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

            assertThat(withKafkaAt("127.0.0.1:" + closed.getLocalPort()).own()).isEmpty();
        }
    }

    private static void respondOnce(ServerSocket server) {
        try (Socket client = server.accept()) {
            client.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            client.getInputStream().readAllBytes();
        } catch (IOException _) {
            // the client closed the connection
        }
    }
}
