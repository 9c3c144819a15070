package io.pgbaton.credentials;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The control hosts of a fleet that has grown beyond its first one. The CA distributes this list with the trust
/// material, so components find added hosts without a change of their configuration.
///
/// @param epoch increases when another host becomes the CA host
/// @param version increases with every change
/// @param lastId the highest ID that was assigned, because IDs are never reused
/// @param hosts the CA host comes first
public record ControlHosts(long epoch, long version, int lastId, List<Host> hosts) {

    public static final int KAFKA_PORT = 8745;
    public static final String FILE_NAME = "control-hosts.json";

    /// `id` is the host's node ID in Kafka and in the history cluster.
    public record Host(int id, String name) {
        public Host {
            if (!name.matches("[a-z0-9][a-z0-9.-]{0,99}")) {
                throw new IllegalArgumentException("a control host needs a host name or an IPv4 address");
            }
        }
    }

    public ControlHosts {
        hosts = List.copyOf(hosts);
        if (hosts.isEmpty()) {
            throw new IllegalArgumentException("the list of control hosts is empty");
        }
    }

    public static ControlHosts of(String first) {
        return new ControlHosts(0, 0, 1, List.of(new Host(1, first)));
    }

    /// The list in the directory of the CA or of a component's credentials.
    public static JsonFile<ControlHosts> in(Path directory) {
        return new JsonFile<>(directory.resolve(FILE_NAME), ControlHosts.class);
    }

    public static int port(Identity.Kind service) {
        return switch (service) {
            case FAILOVER -> 8741;
            case MONITOR -> 8742;
            case NOTIFIER -> 8743;
        };
    }

    public static boolean isEmbeddedKafka(String bootstrapServers) {
        return Stream.of(bootstrapServers.split(",", -1))
                .allMatch(server -> server.strip().endsWith(":" + KAFKA_PORT));
    }

    public static String url(String host, Identity.Kind service) {
        return "https://" + host + ":" + port(service);
    }

    public String caHost() {
        return hosts.getFirst().name();
    }

    public List<String> names() {
        return hosts.stream().map(Host::name).toList();
    }

    public Optional<Host> find(String name) {
        return hosts.stream().filter(host -> host.name().equals(name)).findFirst();
    }

    public String addresses(int port) {
        return names().stream().map(name -> name + ":" + port).collect(Collectors.joining(","));
    }

    public String urls(Identity.Kind service) {
        return names().stream().map(name -> url(name, service)).collect(Collectors.joining(","));
    }

    /// Replaces the addresses of embedded brokers. Those of another Kafka cluster are kept.
    public String brokers(String configured) {
        return isEmbeddedKafka(configured) ? addresses(KAFKA_PORT) : configured;
    }

    /// Adds the control hosts to the CLI's service URLs. A configured control host stays first.
    public Map<String, String> addedTo(Map<String, String> cli) {
        Map<String, String> result = new HashMap<>(cli);
        for (Identity.Kind service : Identity.Kind.values()) {
            List<String> current = List.of(urls(service).split(","));
            result.computeIfPresent(
                    "PGBATON_" + service.name() + "_URL",
                    (_, configured) -> Stream.concat(Stream.of(configured.split(",")), current.stream())
                            .distinct()
                            .sorted(Comparator.comparing(url -> !current.contains(url)))
                            .collect(Collectors.joining(",")));
        }
        return result;
    }

    public ControlHosts with(String name) {
        return new ControlHosts(
                epoch,
                version + 1,
                lastId + 1,
                Stream.concat(hosts.stream(), Stream.of(new Host(lastId + 1, name)))
                        .toList());
    }

    public ControlHosts retaining(Predicate<String> kept) {
        return new ControlHosts(
                epoch,
                version + 1,
                lastId,
                hosts.stream().filter(host -> kept.test(host.name())).toList());
    }

    /// The epoch follows the clock, so that a restored backup supersedes the lists that were written after it.
    public ControlHosts promoting(String name, Instant now) {
        return new ControlHosts(
                Math.max(epoch + 1, now.toEpochMilli()),
                version + 1,
                lastId,
                hosts.stream()
                        .sorted(Comparator.comparing(host -> !host.name().equals(name)))
                        .toList());
    }

    public boolean supersedes(ControlHosts other) {
        return Comparator.comparingLong(ControlHosts::epoch)
                        .thenComparing(ControlHosts::caHost)
                        .thenComparingLong(ControlHosts::version)
                        .compare(this, other)
                > 0;
    }

    /// Stores this list and the matching `issuer` file, unless the directory has it or a newer one.
    public void storeIn(Path directory) {
        if (in(directory).readIfValid().map(this::supersedes).orElse(true)) {
            try {
                PemFile.write(new CredentialsDirectory(directory).issuer(), urls(Identity.Kind.FAILOVER) + "\n");
            } catch (IOException e) {
                throw new CredentialsException("failed to write the control hosts to " + directory + ": " + e);
            }
            in(directory).write(this);
        }
    }
}
