package io.pgbaton.fleet.kafka;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/// The settings of a broker: its address, the addresses of all brokers of its cluster (including itself), and
/// `overrides` for `server.properties`.
public record BrokerSettings(Path directory, Address self, List<Address> all, Map<String, String> overrides) {

    /// Kafka's default replication factor for its internal topics.
    private static final int INTERNAL_REPLICAS = 3;

    /// Broker and controller are one process ("combined mode") with a port for each.
    public record Address(int id, String host, int port, int controllerPort) {}

    public BrokerSettings(Path directory, Address self, List<Address> all) {
        this(directory, self, all, Map.of());
    }

    public BrokerSettings {
        all = List.copyOf(all);
        overrides = Map.copyOf(overrides);
        if (!all.contains(self)) {
            throw new IllegalArgumentException("Broker " + self.id() + " is not in the broker list of its cluster");
        }
    }

    public static BrokerSettings single(Path directory, int port, int controllerPort) {
        Address address = new Address(1, "127.0.0.1", port, controllerPort);
        return new BrokerSettings(directory, address, List.of(address));
    }

    /// The contents of `server.properties`. Every timeout, limit and topic default is Kafka's own, because users of
    /// a shared or managed Kafka cannot change them.
    Properties serverProperties() {
        Properties p = new Properties();
        p.setProperty("process.roles", "broker,controller");
        p.setProperty("node.id", Integer.toString(self.id()));
        p.setProperty(
                "listeners",
                "CLIENT://" + self.host() + ":" + self.port() + ",CONTROLLER://" + self.host() + ":"
                        + self.controllerPort());
        p.setProperty("advertised.listeners", "CLIENT://" + self.host() + ":" + self.port());
        p.setProperty("listener.security.protocol.map", "CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT");
        p.setProperty("inter.broker.listener.name", "CLIENT");
        p.setProperty("controller.listener.names", "CONTROLLER");
        p.setProperty("controller.quorum.voters", voters());
        p.setProperty("log.dirs", directory.resolve("data").toString());
        if (all.size() < INTERNAL_REPLICAS) {
            // otherwise Kafka cannot create its internal topics, and consumer groups and transactions do not work
            p.setProperty("offsets.topic.replication.factor", Integer.toString(all.size()));
            p.setProperty("transaction.state.log.replication.factor", Integer.toString(all.size()));
            p.setProperty("transaction.state.log.min.isr", "1");
        }
        // the default of 128 MiB is allocated at startup and would take half of the heap
        p.setProperty("log.cleaner.dedupe.buffer.size", "8388608");
        // the default maps 20 MiB of index files for each of several hundred partitions
        p.setProperty("log.index.size.max.bytes", "1048576");
        overrides.forEach(p::setProperty);
        return p;
    }

    private String voters() {
        return all.stream()
                .map(address -> address.id() + "@" + address.host() + ":" + address.controllerPort())
                .collect(Collectors.joining(","));
    }
}
