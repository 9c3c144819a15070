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
import io.pgbaton.fleet.process.Folders;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.OsUser;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Runs an agent with TLS, SASL authentication and the ACLs that docs/installation/kafka.md lists for an agent.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SecuredKafkaTest {

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final String AGENT = "agent";
    private static final String FIRST = "first";
    private static final String SECOND = "second";

    private final Path folder = Folders.temporary("secured");
    private final SecuredKafka kafka = SecuredKafka.startIn(folder, AGENT, FIRST, SECOND);

    @BeforeAll
    void grant() {
        KafkaTopics.createAll(kafka.broker(), 4);
        for (String user : List.of(AGENT, FIRST, SECOND)) {
            kafka.grant(user, TOPIC, Topic.DECISIONS.topicName(), READ, WRITE);
            for (Topic topic : List.of(Topic.HEARTBEATS, Topic.EVENTS, Topic.REQUESTS)) {
                kafka.grant(user, TOPIC, topic.topicName(), WRITE);
            }
        }
        OsUser.forServers().own(folder);
    }

    @AfterAll
    void end() {
        kafka.close();
        Folders.delete(folder);
    }

    private Path configuration(String bus, Map<String, String> login) throws IOException {
        StringBuilder text = new StringBuilder("""
                node_id=3
                node_name=n3
                cluster=secured
                witness=true
                bus='%s'
                http_listen='127.0.0.1:%d'
                state_directory='%s'
                """.formatted(bus, FreePort.next(), folder.resolve("state")));
        new TreeMap<>(login)
                .forEach((name, value) -> text.append("kafka.%s = '%s'\n".formatted(name, value.replace("'", "''"))));
        Path file = Files.writeString(folder.resolve("agent.conf"), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        OsUser.forServers().own(file);
        return file;
    }

    private ExternalCommand.Ended check(String bus, Map<String, String> login) throws IOException {
        List<String> command = new ArrayList<>(AgentProgram.commandLine(configuration(bus, login)));
        command.add("--check-config");
        return ExternalCommand.tryToRun(PATIENCE, command);
    }

    private void assertRefused(String bus, Map<String, String> login, String why) throws IOException {
        ExternalCommand.Ended ended = check(bus, login);
        assertThat(ended.status()).isEqualTo(1);
        assertThat(ended.output().lines())
                .singleElement()
                .asString()
                .startsWith("pgbaton-agent: Kafka at " + bus + ": " + why)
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
        Path log = folder.resolve("plain.log");
        Process agent = start(Map.of(), log);
        try {
            String why = " at " + kafka.bootstrapServers() + ": the port requires TLS";
            await().atMost(PATIENCE)
                    .until(() -> !agent.isAlive()
                            || (Files.readString(log).contains("Failed to send heartbeats to Kafka" + why)
                                    && Files.readString(log).contains("Waiting for Kafka" + why)));

            assertThat(agent.isAlive()).as(Files.readString(log)).isTrue();
        } finally {
            agent.destroyForcibly().waitFor();
        }
    }

    @Test
    void agentWorksOverTlsWithinItsHeap() throws IOException {
        Path log = folder.resolve("agent.log");
        ClusterId cluster = new ClusterId("secured");
        Process agent = start(kafka.login(AGENT, SecuredKafka.PASSWORD), log);
        try (TestBus bus = new TestBus(kafka.broker().bootstrapServers(), cluster)) {
            await().atMost(PATIENCE)
                    .until(() -> bus.last(new NodeId(3)).isPresent()
                            && Files.readString(log).contains("Caught up with the decision log"));
        } finally {
            agent.destroyForcibly();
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
            long beats = cluster.last(1).beat().sequence() + 60;
            cluster.await(1, beat -> beat.beat().sequence() > beats);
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

        Map<String, String> strange = new TreeMap<>(good);
        strange.keySet().removeIf(name -> name.startsWith("ssl."));
        assertRefused(secured, strange, "the broker's certificate was issued by an untrusted CA: ");
        assertRefused(secured, Map.of("security.protocol", "PLAINTEXT"), "the port requires TLS: ");
        assertRefused(kafka.broker().bootstrapServers(), good, "the port does not use TLS, ");
        assertRefused("127.0.0.1:" + FreePort.next(), good, "cannot connect to any bootstrap server");
    }
}
