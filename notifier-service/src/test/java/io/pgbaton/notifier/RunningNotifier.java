package io.pgbaton.notifier;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.json.CloudEvents;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.notifier.config.NotifierConfig;
import io.pgbaton.notifier.config.SubscriptionsFile;
import io.pgbaton.notifier.config.SubscriptionsReloader;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.postgresql.Driver;
import org.postgresql.ds.PGSimpleDataSource;

/// Runs a notifier for one test against a real broker and database. It has a unique consumer group and subscribes
/// only to the test's clusters, so tests can share the broker.
final class RunningNotifier implements AutoCloseable {

    private static final int PARTITIONS = 4;

    private final String servers;
    private final String jdbcUrl;
    private final Path subscriptions;
    private final Map<String, String> settings = new HashMap<>();
    private final Map<String, String> channelSettings = new HashMap<>();
    private boolean pooled;
    private final Map<String, String> environment = new HashMap<>(Map.of("HOOK_SECRET", ReceivingHook.SECRET));
    private Optional<Notifier> notifier = Optional.empty();
    private Optional<PlainChannel> channel = Optional.empty();
    private MeterRegistry meters = new SimpleMeterRegistry();

    RunningNotifier(KafkaBroker broker, String jdbcUrl, Path directory, String yaml) {
        this(broker.bootstrapServers(), jdbcUrl, directory, yaml);
    }

    RunningNotifier(String servers, String jdbcUrl, Path directory, String yaml) {
        this.servers = servers;
        this.jdbcUrl = jdbcUrl;
        this.subscriptions = directory.resolve("subscriptions.yaml");
        subscribe(yaml);
        settings.put("pgbaton.notifier.bus", servers);
        settings.put("pgbaton.notifier.subscriptions", subscriptions.toString());
        settings.put("pgbaton.notifier.group", "test-" + UUID.randomUUID());
        settings.put("pgbaton.notifier.instance", "test");
        settings.put("pgbaton.notifier.look-back", "0s");
        settings.put("pgbaton.notifier.retry.waits", "0s,300ms,300ms,300ms,300ms,1s,1s,1s,1s,2s,2s,2s,2s,2s,2s");
        settings.put("pgbaton.notifier.retry.breaker-pause", "500ms");
        settings.put("pgbaton.notifier.timeout", "20s");
        settings.put("pgbaton.notifier.incident.grace", "1s");
        settings.put("pgbaton.notifier.incident.settle", "3s");
        createTopics(servers);
    }

    RunningNotifier with(String key, String value) {
        settings.put("pgbaton.notifier." + key, value);
        return this;
    }

    /// Uses a connection pool, as the service does.
    RunningNotifier pooled() {
        pooled = true;
        return this;
    }

    /// Overrides a setting of the events channel's consumer.
    RunningNotifier withChannel(String key, String value) {
        channelSettings.put(key, value);
        return this;
    }

    /// Sets an environment variable that the subscriptions can reference.
    RunningNotifier environment(String name, String value) {
        environment.put(name, value);
        return this;
    }

    NotifierOperations operations() {
        return notifier.orElseThrow().operations();
    }

    void subscribe(String yaml) {
        try {
            Files.writeString(subscriptions, yaml);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    RunningNotifier start() {
        NotifierConfig config = new SmallRyeConfigBuilder()
                .addDiscoveredConverters()
                .withDefaultValues(settings)
                .withMapping(NotifierConfig.class)
                .build()
                .getConfigMapping(NotifierConfig.class);
        DataSource database = database();
        Runnable migration = () -> MigratedDatabase.migrate(database);
        meters = new SimpleMeterRegistry();
        try {
            SubscriptionsFile file = new SubscriptionsFile(subscriptions, environment::get);
            Notifier started = new Notifier(
                    config,
                    new Notifier.Resources(
                            KafkaEndpoint.plain(config.bus()),
                            database,
                            migration,
                            meters,
                            settings.getOrDefault("pgbaton.notifier.instance", "test")),
                    new SubscriptionsReloader(file));
            PlainChannel events =
                    new PlainChannel(servers, settings.getOrDefault("pgbaton.notifier.group", "test"), channelSettings);
            started.start(events);
            channel = Optional.of(events);
            notifier = Optional.of(started);
        } catch (InvalidSubscriptionsException e) {
            throw new IllegalStateException(e);
        }
        return this;
    }

    private DataSource database() {
        String url = jdbcUrl + "&connectTimeout=2&loginTimeout=2&socketTimeout=3";
        if (!pooled) {
            PGSimpleDataSource database = new PGSimpleDataSource();
            database.setUrl(url);
            return database;
        }
        try {
            return AgroalDataSource.from(new AgroalDataSourceConfigurationSupplier()
                    .connectionPoolConfiguration(pool -> pool.maxSize(6)
                            .acquisitionTimeout(Duration.ofSeconds(2))
                            .connectionFactoryConfiguration(
                                    connection -> connection.jdbcUrl(url).connectionProviderClass(Driver.class))));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    boolean isReady() {
        return notifier.orElseThrow().isReady();
    }

    boolean isAlive() {
        return notifier.orElseThrow().isAlive();
    }

    double metric(String name, String... tags) {
        return meters.get(name).tags(tags).meters().stream()
                .flatMap(meter -> {
                    List<Double> values = new ArrayList<>();
                    meter.measure().forEach(each -> values.add(each.getValue()));
                    return values.stream();
                })
                .mapToDouble(Double::doubleValue)
                .sum();
    }

    void stop() {
        try {
            notifier.orElseThrow().stop();
            channel.ifPresent(PlainChannel::close);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    void publish(ClusterEvent... events) {
        try (KafkaProducer<byte[], byte[]> producer = producer()) {
            for (ClusterEvent event : events) {
                ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                        Topic.EVENTS.topicName(),
                        event.cluster().name().getBytes(StandardCharsets.UTF_8),
                        JsonCodec.write(event));
                CloudEvents.kafkaHeaders(event)
                        .forEach((name, value) -> record.headers().add(name, value.getBytes(StandardCharsets.UTF_8)));
                var _ = producer.send(record);
            }
        }
    }

    void publish(String key, byte[] value) {
        try (KafkaProducer<byte[], byte[]> producer = producer()) {
            var _ = producer.send(
                    new ProducerRecord<>(Topic.EVENTS.topicName(), key.getBytes(StandardCharsets.UTF_8), value));
        }
    }

    private KafkaProducer<byte[], byte[]> producer() {
        return new KafkaProducer<>(
                // A new topic may refuse the first batch and accept the second, which blocks an idempotent
                // producer.
                Map.of("bootstrap.servers", servers, "acks", "all", "max.in.flight.requests.per.connection", 1),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    /// Returns the values of the topic's records that are keyed by this cluster.
    List<String> read(Topic topic, String cluster) {
        return read(topic, cluster::equals);
    }

    /// Returns the values of the topic's records whose key matches.
    List<String> read(Topic topic, Predicate<String> clusters) {
        List<String> found = new ArrayList<>();
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", servers, "auto.offset.reset", "earliest"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic.topicName()).stream()
                    .map(each -> new TopicPartition(each.topic(), each.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.getOrDefault(each, 0L))) {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> {
                    if (clusters.test(new String(record.key(), StandardCharsets.UTF_8))) {
                        found.add(new String(record.value(), StandardCharsets.UTF_8));
                    }
                });
            }
        }
        return found;
    }

    static void createTopics(String servers) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            for (Topic topic : List.of(Topic.EVENTS, Topic.DEAD_LETTERS, Topic.REQUESTS)) {
                try {
                    admin.createTopics(List.of(
                                    new NewTopic(topic.topicName(), PARTITIONS, (short) 1).configs(topic.settings())))
                            .all()
                            .get();
                } catch (java.util.concurrent.ExecutionException e) {
                    if (!(e.getCause() instanceof TopicExistsException)) {
                        throw new IllegalStateException(e);
                    }
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            }
        }
    }

    @Override
    public void close() {
        stop();
    }
}
