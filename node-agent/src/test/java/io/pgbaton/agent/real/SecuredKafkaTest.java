package io.pgbaton.agent.real;

import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.fleet.kafka.SecuredKafka;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Runs an agent with TLS, SASL authentication and the ACLs that docs/installation/kafka.md lists for an agent.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("agent")
class SecuredKafkaTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String AGENT = "agent";
    private static final String FIRST = "first";
    private static final String SECOND = "second";

    private final Path directory = TestDirectories.temporary("secured");
    private final SecuredKafka kafka = SecuredKafka.startIn(directory, AGENT, FIRST, SECOND);

    @BeforeAll
    void grant() {
        KafkaTopics.createAll(kafka.broker(), 4);
        for (String user : List.of(AGENT, FIRST, SECOND)) {
            kafka.grant(user, TOPIC, Topic.DECISIONS.topicName(), READ, WRITE);
            for (Topic topic : List.of(Topic.HEARTBEATS, Topic.EVENTS, Topic.REQUESTS)) {
                kafka.grant(user, TOPIC, topic.topicName(), WRITE);
            }
        }
        OsUser.forServers().own(directory);
    }

    @AfterAll
    void tearDown() {
        kafka.close();
        TestDirectories.delete(directory);
    }

    private Path configuration(String kafkaServers, Map<String, String> login) throws IOException {
        StringBuilder text = new StringBuilder(
                """
                node_id=3
                node_name=n3
                cluster=secured
                witness=true
                bus='%s'
                http_listen='127.0.0.1:%d'
                peer_listen='127.0.0.1:%d'
                state_directory='%s'
                """.formatted(kafkaServers, FreePort.next(), FreePort.next(), directory.resolve("state")));
        new TreeMap<>(login)
                .forEach((name, value) -> text.append("kafka.%s = '%s'\n".formatted(name, value.replace("'", "''"))));
        Path file = Files.writeString(directory.resolve("agent.conf"), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        OsUser.forServers().own(file);
        return file;
    }

    private ExternalCommand.Result check(String kafkaServers, Map<String, String> login) throws IOException {
        List<String> command = new ArrayList<>(AgentProgram.commandLine(configuration(kafkaServers, login)));
        command.add("--check-config");
        return ExternalCommand.tryToRun(TIMEOUT, command);
    }

    private void assertRefused(String kafkaServers, Map<String, String> login, String reason) throws IOException {
        ExternalCommand.Result result = check(kafkaServers, login);
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output().lines())
                .singleElement()
                .asString()
                .startsWith("pgbaton-agent: Kafka at " + kafkaServers + ": " + reason)
                .doesNotContain(SecuredKafka.PASSWORD)
                .doesNotContain("hunter2");
    }

    private Process start(Map<String, String> login, Path log) throws IOException {
        Path file = configuration(kafka.bootstrapServers(), login);
        return new ProcessBuilder(OsUser.forServers().command(AgentProgram.commandLine(file)))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    @Test
    void agentWithoutTlsLogsCauseAndKeepsRunning() throws IOException, InterruptedException {
        Path log = directory.resolve("plain.log");
        Process agent = start(Map.of(), log);
        try {
            String reason = " at " + kafka.bootstrapServers() + ": the port requires TLS";
            await().atMost(TIMEOUT)
                    .until(() -> !agent.isAlive()
                            || (Files.readString(log).contains("Failed to send heartbeats to Kafka" + reason)
                                    && Files.readString(log).contains("Waiting for Kafka" + reason)));

            assertThat(agent.isAlive()).as(Files.readString(log)).isTrue();
        } finally {
            agent.destroyForcibly().waitFor();
        }
    }

    @Test
    void agentWorksOverTlsWithinItsHeap() throws IOException, InterruptedException {
        Path log = directory.resolve("agent.log");
        ClusterId cluster = new ClusterId("secured");
        Process agent = start(kafka.login(AGENT, SecuredKafka.PASSWORD), log);
        try (TestKafkaClient kafkaServers = new TestKafkaClient(kafka.broker().bootstrapServers(), cluster)) {
            await().atMost(TIMEOUT)
                    .until(() -> kafkaServers.last(new NodeId(3)).isPresent()
                            && Files.readString(log).contains("Caught up with the decision log"));
        } finally {
            agent.destroyForcibly().waitFor();
        }
    }

    /// Follows docs/security/key-rotation.md. The node has no peers, so its lease depends only on Kafka.
    @Test
    void primaryKeepsWritingWhileKafkaCredentialsAreReplaced() throws Exception {
        try (TestCluster cluster = new TestCluster(kafka.broker())) {
            List<String> settings = new ArrayList<>(List.of("bus = '" + kafka.bootstrapServers() + "'", "lease = 6s"));
            kafka.login(FIRST, SecuredKafka.PASSWORD)
                    .forEach((name, value) -> settings.add("kafka.%s = '%s'".formatted(name, value)));
            TestNode node = cluster.node(1, settings.toArray(String[]::new));
            Files.setPosixFilePermissions(node.configurationFile(), PosixFilePermissions.fromString("rw-------"));
            OsUser.forServers().own(node.configurationFile());
            node.server.initdb("max_connections = 100");
            cluster.firstPrimary(node);
            node.server.execute("CREATE TABLE t (n bigint)");
            long postmaster = node.postmasterPid();
            Writer writer = Writer.into(node);

            String jaas = "sasl.jaas.config";
            node.reconfigure(
                    "kafka." + jaas, kafka.login(SECOND, SecuredKafka.PASSWORD).getOrDefault(jaas, ""));
            String before = cluster.last(1).beat().boot();
            node.replaceAgent();
            cluster.await(1, beat -> !beat.beat().boot().equals(before));
            kafka.revoke(FIRST);

            // 60 heartbeats of 200 ms are two lease durations
            cluster.awaitHeartbeats(1, 60);
            writer.awaitMore(10);
            assertThat(node.postmasterPid()).isEqualTo(postmaster);
            assertThat(cluster.events(1, EventKind.NODE_FENCED)).isEmpty();
        }
    }

    @Test
    void reportsEachConnectionProblemInOneLine() throws IOException {
        String secured = kafka.bootstrapServers();
        Map<String, String> good = kafka.login(AGENT, SecuredKafka.PASSWORD);
        assertThat(check(secured, good).output()).endsWith("agent.conf is valid\n");
        assertRefused(secured, kafka.login(AGENT, "hunter2"), "authentication failed: ");

        Map<String, String> withoutTruststore = new TreeMap<>(good);
        withoutTruststore.keySet().removeIf(name -> name.startsWith("ssl."));
        assertRefused(secured, withoutTruststore, "the broker's certificate was issued by an untrusted CA: ");
        assertRefused(secured, Map.of("security.protocol", "PLAINTEXT"), "the port requires TLS: ");
        assertRefused(kafka.broker().bootstrapServers(), good, "the port does not use TLS, ");
        assertRefused("127.0.0.1:" + FreePort.next(), good, "cannot connect to any bootstrap server");
    }
}
