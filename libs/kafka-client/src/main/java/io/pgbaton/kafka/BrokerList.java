package io.pgbaton.kafka;

import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.util.AbstractList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.utils.Utils;

/// The current bootstrap servers of a client.
///
/// A Kafka client knows only the brokers that were running at its last metadata request. When none of them responds,
/// it returns to the bootstrap servers from its start, which may all have been replaced since. Kafka has no API to
/// change them, so this list takes the place of the client's own. `BrokerQuorumTest` in the failover service fails if
/// an upgrade of kafka-clients breaks this.
public final class BrokerList extends AbstractList<InetSocketAddress> {

    /// A client without a broker reads the list many times per second.
    private static final long CACHE_NANOS = 1_000_000_000L;

    private final Supplier<String> servers;
    private String cached;
    private long readAt = System.nanoTime();

    /// `servers` returns `host:port[,host:port]`.
    public BrokerList(Supplier<String> servers) {
        this.servers = servers;
        this.cached = servers.get();
    }

    /// Like `new KafkaConsumer<>(settings)`, for a consumer that may outlive its bootstrap servers.
    public static KafkaConsumer<byte[], byte[]> consumer(Map<String, Object> settings) {
        KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings);
        ClientSettings.brokersOf(settings).applyTo(consumer);
        return consumer;
    }

    /// Can be repeated at any time.
    public void applyTo(Consumer<?, ?> consumer) {
        try {
            Object delegate = field(KafkaConsumer.class, "delegate").get(consumer);
            applyTo((Metadata) field(delegate.getClass(), "metadata").get(delegate));
        } catch (IllegalAccessException e) {
            throw unsupported(e);
        }
    }

    void applyTo(Metadata metadata) {
        try {
            synchronized (metadata) {
                field(Metadata.class, "bootstrapAddresses").set(metadata, this);
            }
        } catch (IllegalAccessException e) {
            throw unsupported(e);
        }
    }

    private static Field field(Class<?> type, String name) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw unsupported(e);
        }
    }

    private static LinkageError unsupported(ReflectiveOperationException cause) {
        return new LinkageError("Failed to set the bootstrap servers: unsupported version of kafka-clients", cause);
    }

    synchronized String servers() {
        if (System.nanoTime() - readAt > CACHE_NANOS) {
            cached = servers.get();
            readAt = System.nanoTime();
        }
        return cached;
    }

    /// The client resolves a name at each connection attempt.
    private List<InetSocketAddress> addresses() {
        return Stream.of(servers().split(",", -1))
                .map(String::strip)
                .filter(server -> !server.isEmpty())
                .map(server -> InetSocketAddress.createUnresolved(Utils.getHost(server), Utils.getPort(server)))
                .toList();
    }

    @Override
    public Iterator<InetSocketAddress> iterator() {
        return addresses().iterator();
    }

    @Override
    public InetSocketAddress get(int index) {
        return addresses().get(index);
    }

    @Override
    public int size() {
        return addresses().size();
    }
}
