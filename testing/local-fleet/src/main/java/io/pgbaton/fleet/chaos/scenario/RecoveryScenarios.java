package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.hosts.NetworkHost;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.postgres.PostgresProcesses;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.run.FleetComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Failures after which pgbaton must either recover safely or halt and ask for an operator.
final class RecoveryScenarios {

    private static final Expectation ANY_PRIMARY = Expectation.anyPrimary(Expectation.Loss.UNRECEIVED);

    /// More than the default `maximum-lag` of 16 MiB.
    private static final int LAG_MIB = 24;

    /// Long enough for a heartbeat to report the primary's position.
    private static final Duration HEARTBEATS = Duration.ofSeconds(2);

    /// Long enough that a restarted service finds no recent heartbeat of the primary.
    private static final Duration SERVICE_DOWNTIME = Duration.ofSeconds(25);

    /// A halt ends automatically when the old primary returns. An operator intervenes only after this time.
    private static final Duration OPERATOR_DELAY = Duration.ofSeconds(30);

    private static final int MAX_BOOT_STAGGER_MILLIS = 2_000;

    private RecoveryScenarios() {}

    static List<Scenario> all() {
        return List.of(
                new Scenario(
                        "backend-killed-twice",
                        "a backend of the primary is killed, then one of its successor",
                        RecoveryScenarios::killBackendTwice),
                new Scenario(
                        "lag-limit-forgotten",
                        "the primary's host and the failover services fail while the standbys exceed maximum-lag",
                        RecoveryScenarios::forgetLag),
                new Scenario(
                        "power-loss",
                        "all brokers, failover services and nodes lose power and start in a random order",
                        RecoveryScenarios::losePower));
    }

    /// No operator acknowledges the first failover, so the second primary must resume.
    private static void killBackendTwice(Testbed testbed) {
        testbed.expect(Expectation.failover(Expectation.Loss.NONE, Duration.ofSeconds(60)));
        killBackend(testbed, testbed.primary());
        NodePlan successor = testbed.awaitSuccessorOf(testbed.primary());
        testbed.poll(
                "the old primary to become an electable standby",
                () -> testbed.failover().isArmed(testbed.cluster())
                        && testbed.fleet().servers().isFullyStreaming(testbed.cluster()));
        killBackend(testbed, successor);
        testbed.awaitWrites();
    }

    private static void killBackend(Testbed testbed, NodePlan node) {
        PostgresProcesses server = testbed.fleet().data(node).processes();
        Optional<Long> postmaster = server.postmaster();
        Signal.KILL.sendTo(server.withTitle("postgres: " + Secrets.APP).stream()
                .findFirst()
                .orElseThrow(() -> new FleetException(node.label() + " has no client backend")));
        testbed.await(node.label() + " to crash", () -> !server.postmaster().equals(postmaster));
    }

    private static void forgetLag(Testbed testbed) {
        List<FleetComponent> services = testbed.failovers();
        List<NetworkHost> victims = new ArrayList<>(testbed.serviceHosts());
        victims.add(testbed.netHost(testbed.primary()));
        testbed.expect(Expectation.noFailover(Duration.ZERO));
        writeBeyondMaximumLag(testbed);
        testbed.hosts().kill(victims);
        testbed.hold(SERVICE_DOWNTIME);
        services.forEach(FleetComponent::start);
        testbed.poll("the cluster to halt or fail over", () -> halt(testbed).isPresent() || isWritable(testbed));
        Phase.Halted halted = halt(testbed)
                .orElseThrow(() -> new FleetException("A standby beyond maximum-lag was promoted without an operator"));
        checkInstructions(testbed, halted);
        testbed.powerOn(testbed.primary());
        testbed.awaitWrites();
        // any earlier, a standby could stream the missing WAL from the old primary and then win the election
        testbed.partitions().heal();
        checkMarker(testbed);
    }

    /// With an even seed, the standbys of the three-node cluster exceed `maximum-lag` when the power fails.
    private static void losePower(Testbed testbed) {
        boolean lagging = testbed.seed() % 2 == 0;
        Map<NetworkHost, Runnable> boot = new LinkedHashMap<>();
        Stream.concat(testbed.brokerHosts().stream(), testbed.serviceHosts().stream())
                .forEach(host -> boot.put(host, testbed.component(host.name())::start));
        testbed.fleet().plan().members().forEach(node -> boot.put(testbed.netHost(node), testbed.host(node)::start));
        List<NetworkHost> order = new ArrayList<>(boot.keySet());
        testbed.clusters().forEach(cluster -> cluster.expect(ANY_PRIMARY));
        if (lagging) {
            writeBeyondMaximumLag(testbed);
        }
        testbed.hosts().kill(order);
        testbed.partitions().heal();

        SplittableRandom random = new SplittableRandom(testbed.seed());
        Collections.shuffle(order, random);
        testbed.note("seed " + testbed.seed() + (lagging ? ", lagging standbys" : "") + ", start order "
                + order.stream().map(NetworkHost::name).collect(Collectors.joining(" ")));
        for (NetworkHost host : order) {
            Objects.requireNonNull(boot.get(host)).run();
            testbed.hold(Duration.ofMillis(random.nextInt(MAX_BOOT_STAGGER_MILLIS)));
        }
        testbed.fleet().awaitBrokers();
        for (Testbed cluster : testbed.clusters()) {
            if (recoversAutomatically(cluster) && lagging && cluster.equals(testbed)) {
                checkMarker(testbed);
            }
        }
    }

    /// Waits until the cluster accepts writes. If it stays halted, accepts the loss as an operator would and returns
    /// false.
    private static boolean recoversAutomatically(Testbed testbed) {
        testbed.poll(
                testbed.name() + " to accept writes or halt",
                () -> isWritable(testbed) || halt(testbed).isPresent());
        if (Deadline.in(OPERATOR_DELAY).await(() -> isWritable(testbed))) {
            return true;
        }
        Optional<Phase.Halted> halted = halt(testbed);
        if (halted.isPresent()) {
            checkInstructions(testbed, halted.get());
            testbed.failover().submit(testbed.name(), new Request.AcceptLoss(null));
            testbed.note("an operator ran accept-loss");
        }
        testbed.awaitWrites();
        return halted.isEmpty();
    }

    /// Cuts the standbys off from the primary, writes more WAL than `maximum-lag`, and commits a marker table.
    private static void writeBeyondMaximumLag(Testbed testbed) {
        ServerClient servers = testbed.fleet().servers();
        servers.execute(testbed.primary(), Secrets.APP, List.of("DROP TABLE IF EXISTS lag_marker"));
        testbed.hold(Duration.ofMillis(500));
        testbed.partitions()
                .between(
                        testbed.netHost(testbed.primary()),
                        testbed.standbys().stream().map(testbed::netHost).toList());
        servers.execute(
                testbed.primary(),
                Secrets.APP,
                List.of(
                        "SELECT pg_logical_emit_message(true, 'lag', repeat('x', 1048576)) FROM generate_series(1, "
                                + LAG_MIB + ")",
                        "CREATE TABLE lag_marker ()"));
        testbed.hold(HEARTBEATS);
    }

    private static void checkMarker(Testbed testbed) {
        NodePlan primary = testbed.currentPrimary();
        try {
            testbed.fleet().servers().execute(primary, Secrets.APP, List.of("TABLE lag_marker"));
        } catch (FleetException e) {
            testbed.fail("more than maximum-lag was lost without an operator: " + e.getMessage());
        }
    }

    private static void checkInstructions(Testbed cluster, Phase.Halted halted) {
        cluster.note("halted with " + halted.reason() + ": " + halted.advice());
        if (!halted.advice().contains("pgbaton ")) {
            cluster.fail("the halt names no command for the operator: " + halted.advice());
        }
    }

    private static boolean isWritable(Testbed cluster) {
        return cluster.cluster().nodes().stream().anyMatch(cluster::hasRecentWrites);
    }

    private static Optional<Phase.Halted> halt(Testbed testbed) {
        try {
            return testbed.failover().view(testbed.name()).phase() instanceof Phase.Halted halted
                    ? Optional.of(halted)
                    : Optional.empty();
        } catch (FleetException _) {
            // the service is still starting
            return Optional.empty();
        }
    }
}
