package io.pgbaton.realcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.access.KeycloakServer;
import io.pgbaton.fleet.kafka.RestrictiveTopicPolicy;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The oldest supported Kafka as another team might run it: with a topic policy, and with short-lived tokens from
/// Keycloak.
final class CompanyKafka implements AutoCloseable {

    static final Duration TOKEN_LIFETIME = Duration.ofSeconds(20);
    static final String SECRET = "a-client-secret-of-this-test";

    private static final String OAUTH = "org.apache.kafka.common.security.oauthbearer.";
    private static final Path LIBRARIES =
            Path.of("../oldest-kafka/target/dependency").toAbsolutePath();
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Path directory = TestDirectories.temporary("company-kafka");
    private final int port = FreePort.next();
    private final KeycloakServer keycloak = new KeycloakServer(
            Path.of("../../monitor-service/target/keycloak"), """
            {"realm":"company","enabled":true,"sslRequired":"none","accessTokenLifespan":%d,
             "clients":[{"clientId":"pgbaton","secret":"%s","serviceAccountsEnabled":true,
               "protocolMappers":[{"name":"audience","protocol":"openid-connect","protocolMapper":"oidc-audience-mapper",
                 "config":{"included.custom.audience":"kafka","access.token.claim":"true"}}]}]}
            """.formatted(TOKEN_LIFETIME.toSeconds(), SECRET));
    private @Nullable Process broker;

    void start() throws IOException, URISyntaxException {
        String file = Files.writeString(directory.resolve("server.properties"), settings())
                .toString();
        ExternalCommand.run(
                TIMEOUT, java("kafka.tools.StorageTool", "format", "-t", "pgbatonCompanyKafka00A", "-c", file));
        Path log = directory.resolve("broker.log");
        broker = new ProcessBuilder(java("kafka.Kafka", file))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(log).content().contains("Kafka version: 3.9", "Kafka Server started"));
    }

    private String settings() {
        return """
                process.roles=broker,controller
                node.id=1
                listeners=SECURED://127.0.0.1:%1$d,INTERNAL://127.0.0.1:%2$d,CONTROLLER://127.0.0.1:%3$d
                advertised.listeners=SECURED://127.0.0.1:%1$d,INTERNAL://127.0.0.1:%2$d
                listener.security.protocol.map=SECURED:SASL_PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
                inter.broker.listener.name=INTERNAL
                controller.listener.names=CONTROLLER
                controller.quorum.voters=1@127.0.0.1:%3$d
                log.dirs=%4$s/data
                offsets.topic.replication.factor=1
                transaction.state.log.replication.factor=1
                transaction.state.log.min.isr=1
                auto.create.topics.enable=false
                create.topic.policy.class.name=%5$s
                sasl.enabled.mechanisms=OAUTHBEARER
                connections.max.reauth.ms=3600000
                listener.name.secured.oauthbearer.sasl.jaas.config=%6$sOAuthBearerLoginModule required;
                listener.name.secured.oauthbearer.sasl.server.callback.handler.class=%6$sOAuthBearerValidatorCallbackHandler
                sasl.oauthbearer.jwks.endpoint.url=%7$s/protocol/openid-connect/certs
                sasl.oauthbearer.expected.audience=kafka
                sasl.oauthbearer.clock.skew.seconds=0
                """.formatted(
                        port,
                        FreePort.next(),
                        FreePort.next(),
                        directory,
                        RestrictiveTopicPolicy.class.getName(),
                        OAUTH,
                        keycloak.realmUrl());
    }

    private static List<String> java(String... arguments) throws URISyntaxException {
        Path policy = Path.of(RestrictiveTopicPolicy.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        return Stream.concat(
                        Stream.of(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-Xmx512m",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                LIBRARIES + "/*:" + policy),
                        Stream.of(arguments))
                .toList();
    }

    String bootstrapServers() {
        return "127.0.0.1:" + port;
    }

    /// Returns the client settings of docs/installation/kafka.md.
    Map<String, String> login() {
        return Map.of(
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "OAUTHBEARER",
                "sasl.login.callback.handler.class", OAUTH + "OAuthBearerLoginCallbackHandler",
                "sasl.oauthbearer.token.endpoint.url", keycloak.realmUrl() + "/protocol/openid-connect/token",
                "sasl.jaas.config",
                        OAUTH + "OAuthBearerLoginModule required clientId=\"pgbaton\" clientSecret=\"" + SECRET
                                + "\";");
    }

    KeycloakServer identityProvider() {
        return keycloak;
    }

    @Override
    public void close() {
        if (broker != null) {
            broker.destroyForcibly().onExit().join();
        }
        keycloak.close();
        TestDirectories.keepLogs(directory);
        TestDirectories.delete(directory);
    }
}
