package io.pgbaton.fleet.plan;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.pgbaton.fleet.FleetException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The components of a fleet. All ports derive from the base port, so two fleets whose base ports are 1000 apart
/// never conflict.
///
/// A `secured` fleet uses certificates, signed records, Kafka ACLs, authentication and TLS, as in production. An
/// insecure fleet uses none of them.
///
/// `postgres` lists the directories of the PostgreSQL binaries, which the clusters use in turn. If it is empty, the
/// launcher fills in the machine's default.
public record FleetPlan(
        int basePort,
        int brokers,
        int failoverServices,
        List<ClusterPlan> clusters,
        HostAddresses addresses,
        boolean secured,
        List<String> postgres) {

    public static final int DEFAULT_BASE_PORT = 21_700;
    public static final int MAX_CLUSTERS = 30;
    public static final int MAX_STANDBYS = 8;
    public static final int MAX_FAILOVER_SERVICES = 3;

    /// The number of ports that are reserved from the base port.
    private static final int PORT_RANGE = 1_000;

    private static final int FIRST_SERVER = 100;
    private static final int FIRST_AGENT = 400;
    /// The offset of the agents' peer ports.
    private static final int FIRST_PEER = 700;

    private static final List<String> NAMES = List.of("orders", "billing", "stock", "users");

    public FleetPlan {
        clusters = List.copyOf(clusters);
        postgres = postgres == null ? List.of() : List.copyOf(postgres);
        require(
                basePort >= 1024 && basePort <= 65_535 - PORT_RANGE,
                "--base-port must be between 1024 and " + (65_535 - PORT_RANGE));
        require(brokers == 1 || brokers == 3, "--brokers must be 1 or 3, because a quorum of two tolerates no failure");
        require(
                failoverServices >= 1 && failoverServices <= MAX_FAILOVER_SERVICES,
                "--failover-services must be between 1 and " + MAX_FAILOVER_SERVICES);
        require(clusters.size() <= MAX_CLUSTERS, "--clusters must be between 1 and " + MAX_CLUSTERS);
    }

    /// The default fleet: `orders` with two standbys and `billing` with one.
    public static FleetPlan defaults(int basePort, int brokers) {
        return new FleetPlan(
                basePort,
                brokers,
                1,
                List.of(
                        cluster(basePort, 0, 2, HostAddresses.LOOPBACK),
                        cluster(basePort, 1, 1, HostAddresses.LOOPBACK)),
                HostAddresses.LOOPBACK,
                true,
                List.of());
    }

    public static FleetPlan of(int basePort, int brokers, int clusters, int standbys) {
        return of(basePort, brokers, clusters, standbys, HostAddresses.LOOPBACK);
    }

    public static FleetPlan of(int basePort, int brokers, int clusters, int standbys, HostAddresses addresses) {
        require(clusters >= 1, "--clusters must be between 1 and " + MAX_CLUSTERS);
        require(standbys >= 0 && standbys <= MAX_STANDBYS, "--standbys must be between 0 and " + MAX_STANDBYS);
        return new FleetPlan(
                basePort,
                brokers,
                1,
                IntStream.range(0, clusters)
                        .mapToObj(index -> cluster(basePort, index, standbys, addresses))
                        .toList(),
                addresses,
                true,
                List.of());
    }

    /// Returns a plan with only one insecure broker.
    public static FleetPlan broker(int basePort) {
        return new FleetPlan(basePort, 1, 1, List.of(), HostAddresses.LOOPBACK, false, List.of());
    }

    /// Returns a copy without certificates, authentication and TLS.
    public FleetPlan insecure() {
        return new FleetPlan(basePort, brokers, failoverServices, clusters, addresses, false, postgres);
    }

    /// Returns a copy with one cluster of each topology: three nodes, two nodes and a witness, and a single node.
    public FleetPlan withEveryTopology() {
        List<ClusterPlan> all = List.of(
                cluster(basePort, 0, 2, addresses),
                cluster(basePort, 1, 2, addresses).withLastAsWitness(),
                cluster(basePort, 2, 0, addresses));
        return new FleetPlan(basePort, brokers, failoverServices, all, addresses, secured, postgres);
    }

    /// Returns a copy in which a witness replaces the last standby of each cluster.
    public FleetPlan withWitnesses() {
        List<ClusterPlan> all =
                clusters.stream().map(ClusterPlan::withLastAsWitness).toList();
        return new FleetPlan(basePort, brokers, failoverServices, all, addresses, secured, postgres);
    }

    /// Returns a copy with `count` failover services.
    public FleetPlan withFailoverServices(int count) {
        return new FleetPlan(basePort, brokers, count, clusters, addresses, secured, postgres);
    }

    /// Returns a copy whose clusters use the PostgreSQL binaries in these directories in turn.
    public FleetPlan withPostgres(List<String> directories) {
        return new FleetPlan(basePort, brokers, failoverServices, clusters, addresses, secured, directories);
    }

    /// Returns the directory of a server's binaries. The history database uses the first one.
    public String postgresOf(NodePlan node) {
        require(!postgres.isEmpty(), "This sandbox has no PostgreSQL version. Run ./sandbox down, then ./sandbox up.");
        int index = clusters.stream().map(ClusterPlan::name).toList().indexOf(node.cluster());
        return postgres.get(Math.max(index, 0) % postgres.size());
    }

    private static ClusterPlan cluster(int basePort, int index, int standbys, HostAddresses addresses) {
        String name = index < NAMES.size() ? NAMES.get(index) : "cluster" + (index + 1);
        return new ClusterPlan(
                name,
                IntStream.rangeClosed(1, standbys + 1)
                        .mapToObj(number -> new NodePlan(
                                name,
                                number,
                                addresses.node(index, number),
                                new NodePlan.Ports(
                                        basePort + FIRST_SERVER + 10 * index + number,
                                        basePort + FIRST_AGENT + 10 * index + number,
                                        basePort + FIRST_PEER + 10 * index + number)))
                        .toList(),
                List.of());
    }

    /// Every host that runs an agent: the nodes and the witnesses.
    public List<NodePlan> members() {
        return clusters.stream().flatMap(cluster -> cluster.members().stream()).toList();
    }

    @JsonIgnore
    public List<NodePlan> nodes() {
        return clusters.stream().flatMap(cluster -> cluster.nodes().stream()).toList();
    }

    /// Returns all service instances in startup order.
    @JsonIgnore
    public List<ServiceInstance> instances() {
        return Stream.of(ServiceKind.values())
                .flatMap(service -> service == ServiceKind.FAILOVER
                        ? failovers().stream()
                        : Stream.of(ServiceInstance.first(service)))
                .toList();
    }

    public List<ServiceInstance> failovers() {
        return IntStream.rangeClosed(1, failoverServices)
                .mapToObj(number -> new ServiceInstance(ServiceKind.FAILOVER, number))
                .toList();
    }

    public ClusterPlan cluster(String name) {
        return clusters.stream()
                .filter(cluster -> cluster.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new FleetException("Unknown cluster " + name + ". This fleet has: "
                        + clusters.stream().map(ClusterPlan::name).collect(Collectors.joining(", "))));
    }

    /// The node that `text` names: `orders/n1`, `orders/1`, `orders-1` or `orders-n1`.
    public NodePlan node(String text) {
        return nodes().stream()
                .filter(node -> text.matches(node.cluster() + "[/-]n?" + node.number()))
                .findFirst()
                .orElseThrow(() -> new FleetException("Unknown node " + text + ". This fleet has: "
                        + nodes().stream().map(NodePlan::label).collect(Collectors.joining(", "))));
    }

    /// Returns the URL of the HTTP API of the agent of `node`.
    public String agentUrl(NodePlan node) {
        return (secured ? "https://" : "http://") + node.host() + ":" + node.agentPort();
    }

    /// The port of broker 1, 2 or 3.
    public int brokerPort(int broker) {
        return basePort + broker - 1;
    }

    public int controllerPort(int broker) {
        return basePort + 4 + broker;
    }

    public String bootstrapServers() {
        return IntStream.rangeClosed(1, brokers)
                .mapToObj(broker -> addresses.broker(broker) + ":" + brokerPort(broker))
                .collect(Collectors.joining(","));
    }

    /// Whether the components listen on addresses other than loopback.
    @JsonIgnore
    public boolean isOnNetwork() {
        return !addresses.isLoopback();
    }

    /// Returns the server of the history database. It has no agent and runs on the monitor's host.
    public NodePlan history() {
        String host = ServiceInstance.first(ServiceKind.MONITOR).host(this);
        return new NodePlan("history", 1, host, new NodePlan.Ports(historyPort(), 0, 0));
    }

    public int historyPort() {
        return basePort + 10;
    }

    public int smtpPort() {
        return basePort + 25;
    }

    public int webhookPort() {
        return basePort + 26;
    }

    /// Returns the port for a PgBouncer that a benchmark or a test starts.
    public int poolerPort() {
        return basePort + 32;
    }

    /// The brokers' ports and what listens on each.
    public Map<Integer, String> kafkaPorts() {
        Map<Integer, String> ports = new LinkedHashMap<>();
        for (int broker = 1; broker <= brokers; broker++) {
            ports.put(brokerPort(broker), "Kafka broker " + broker);
            ports.put(controllerPort(broker), "Kafka controller " + broker);
        }
        return ports;
    }

    /// Every port and what listens on it.
    public Map<Integer, String> ports() {
        Map<Integer, String> ports = new LinkedHashMap<>(kafkaPorts());
        ports.put(historyPort(), "history PostgreSQL");
        ports.put(smtpPort(), "SMTP sink");
        ports.put(webhookPort(), "webhook sink");
        for (ServiceInstance service : instances()) {
            ports.put(service.port(this), service.name() + " service");
        }
        for (NodePlan node : members()) {
            ports.put(node.postgresPort(), "PostgreSQL of " + node.label());
            ports.put(node.agentPort(), "agent of " + node.label());
            ports.put(node.ports().peers(), "agent of " + node.label() + " (peer port)");
        }
        return ports;
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new FleetException(message);
        }
    }
}
