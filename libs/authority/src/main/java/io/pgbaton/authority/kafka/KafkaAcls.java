package io.pgbaton.authority.kafka;

import static org.apache.kafka.common.acl.AclOperation.ALTER;
import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.ResourceType.CLUSTER;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.apache.kafka.common.resource.ResourceType.TRANSACTIONAL_ID;

import io.pgbaton.contracts.Topic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/// The Kafka ACLs of each component, by certificate principal. All agents share one principal; record signatures
/// distinguish the nodes. No component may delete topics, and only brokers and the administrator may change
/// settings and ACLs.
public final class KafkaAcls {

    private static final String FAILOVER = "User:failover";
    private static final String AGENT = "User:agent";
    private static final String MONITOR = "User:monitor";
    private static final String NOTIFIER = "User:notifier";

    /// An agent's heartbeats need 2 KiB per second.
    private static final double AGENT_QUOTA_BYTES_PER_SECOND = 256 * 1024;

    private static final int TIMEOUT_SECONDS = 15;

    private KafkaAcls() {}

    public static List<KafkaAcl> all() {
        return all(List.of());
    }

    /// `notifierTopics` are the topics that notifier subscriptions write to.
    public static List<KafkaAcl> all(List<String> notifierTopics) {
        return Stream.concat(
                        componentAcls().stream(),
                        notifierTopics.stream().map(name -> new KafkaAcl(NOTIFIER, TOPIC, name, List.of(WRITE))))
                .toList();
    }

    private static List<KafkaAcl> componentAcls() {
        return List.of(
                new KafkaAcl(FAILOVER, TOPIC, "pgbaton.*", List.of(READ, WRITE, CREATE, ALTER, DESCRIBE_CONFIGS)),
                new KafkaAcl(FAILOVER, GROUP, "pgbaton-failover", List.of(READ)),
                new KafkaAcl(FAILOVER, TRANSACTIONAL_ID, "pgbaton-failover-*", List.of(WRITE)),
                new KafkaAcl(FAILOVER, CLUSTER, "kafka-cluster", List.of(DESCRIBE_CONFIGS)),
                topic(AGENT, Topic.DECISIONS, READ, WRITE),
                topic(AGENT, Topic.HEARTBEATS, WRITE),
                topic(AGENT, Topic.EVENTS, WRITE),
                topic(AGENT, Topic.REQUESTS, WRITE),
                topic(MONITOR, Topic.HEARTBEATS, READ),
                topic(MONITOR, Topic.EVENTS, READ, WRITE),
                topic(MONITOR, Topic.VIEWS, READ),
                new KafkaAcl(MONITOR, GROUP, "pgbaton-monitor-history-*", List.of(READ)),
                new KafkaAcl(MONITOR, GROUP, "pgbaton-failover", List.of(AclOperation.DESCRIBE)),
                topic(NOTIFIER, Topic.EVENTS, READ, WRITE),
                topic(NOTIFIER, Topic.DEAD_LETTERS, WRITE),
                topic(NOTIFIER, Topic.REQUESTS, WRITE),
                new KafkaAcl(NOTIFIER, GROUP, "pgbaton-notifier", List.of(READ)));
    }

    private static KafkaAcl topic(String principal, Topic topic, AclOperation... operations) {
        return new KafkaAcl(principal, TOPIC, topic.topicName(), List.of(operations));
    }

    /// Returns the settings that must be in each broker's configuration file and require a restart.
    public static Map<String, String> brokerSettings() {
        Map<String, String> settings = new TreeMap<>();
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("allow.everyone.if.no.acl.found", "false");
        settings.put("super.users", "User:server;User:admin");
        settings.put("ssl.client.auth", "required");
        settings.put(
                "ssl.principal.mapping.rules", "RULE:^CN=(agent|server)[.].*$/$1/,RULE:^CN=([^,]+).*$/$1/,DEFAULT");
        return settings;
    }

    /// Returns the shell commands that create the ACLs. `client` is a properties file with the administrator's
    /// login.
    public static List<String> commands(List<KafkaAcl> acls, String bootstrapServers, String client) {
        String connectionArguments = " --bootstrap-server " + bootstrapServers + " --command-config " + client;
        List<String> lines = new ArrayList<>();
        acls.forEach(acl -> lines.add("kafka-acls.sh" + connectionArguments + " --add " + acl.toArguments()));
        lines.add("kafka-configs.sh" + connectionArguments
                + " --alter --entity-type users --entity-name agent --entity-type clients"
                + " --entity-default --add-config producer_byte_rate=" + (long) AGENT_QUOTA_BYTES_PER_SECOND);
        return lines;
    }

    /// Applies [#all].
    public static List<String> apply(Admin admin) throws ExecutionException, InterruptedException, TimeoutException {
        return apply(all(), admin);
    }

    /// Creates the ACLs and the agents' producer quota. This is idempotent. Returns one line for each of
    /// [#brokerSettings] that differs on a broker, because those cannot be set remotely. Exceptions of the Kafka
    /// client are propagated.
    public static List<String> apply(List<KafkaAcl> acls, Admin admin)
            throws ExecutionException, InterruptedException, TimeoutException {
        admin.createAcls(acls.stream().flatMap(KafkaAcl::bindings).toList())
                .all()
                .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        Map<String, String> everyAgent = new HashMap<>();
        everyAgent.put(ClientQuotaEntity.USER, "agent");
        everyAgent.put(ClientQuotaEntity.CLIENT_ID, null); // the quota applies to each client separately
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                        new ClientQuotaEntity(everyAgent),
                        List.of(new ClientQuotaAlteration.Op("producer_byte_rate", AGENT_QUOTA_BYTES_PER_SECOND)))))
                .all()
                .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        return missingBrokerSettings(admin);
    }

    private static List<String> missingBrokerSettings(Admin admin)
            throws ExecutionException, InterruptedException, TimeoutException {
        List<ConfigResource> brokers = admin.describeCluster().nodes().get(TIMEOUT_SECONDS, TimeUnit.SECONDS).stream()
                .map(Node::idString)
                .map(id -> new ConfigResource(ConfigResource.Type.BROKER, id))
                .toList();
        Map<ConfigResource, Config> found = admin.describeConfigs(brokers).all().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        List<String> lines = new ArrayList<>();
        found.forEach((broker, config) -> brokerSettings().forEach((name, value) -> {
            ConfigEntry entry = config.get(name);
            if (entry == null || !value.equals(entry.value())) {
                lines.add("broker " + broker.name() + ": " + name + "=" + value);
            }
        }));
        return lines;
    }
}
