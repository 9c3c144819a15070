package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.hosts.NetworkHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Scenarios with full or partial network partitions, latency and packet loss.
final class NetworkScenarios {

    private static final Duration LEASE = Duration.ofSeconds(3);
    private static final Duration MAX_NORMAL_GAP = Duration.ofSeconds(1);

    private NetworkScenarios() {}

    static List<Scenario> all() {
        return List.of(
                new Scenario(
                        7,
                        "primary-isolated",
                        "the primary's host is isolated and then reconnected",
                        Expectation.failover(Expectation.Loss.UNRECEIVED, LEASE.plusSeconds(1))
                                .recoversWithin(Duration.ofSeconds(15)),
                        testbed -> {
                            testbed.partitions().isolate(testbed.netHost(testbed.primary()));
                            testbed.awaitSuccessorOf(testbed.primary());
                            testbed.hold(Duration.ofSeconds(60), Duration.ofSeconds(8));
                        }),
                new Scenario(
                        8,
                        "primary-without-kafka",
                        "the primary's host is cut off from Kafka only",
                        Expectation.noFailover(MAX_NORMAL_GAP),
                        testbed -> {
                            testbed.partitions().between(testbed.netHost(testbed.primary()), testbed.brokerHosts());
                            testbed.hold(Duration.ofSeconds(60), Duration.ofSeconds(10));
                            testbed.partitions().heal();
                            testbed.hold(Duration.ofSeconds(15), Duration.ofSeconds(5));
                        }),
                new Scenario(
                        9,
                        "primary-with-kafka-only",
                        "the primary's host reaches Kafka, but no client and no standby",
                        Expectation.atMostOneFailover(),
                        testbed -> {
                            List<NetworkHost> others = new ArrayList<>(testbed.nodeHosts());
                            others.add(testbed.hosts().client());
                            testbed.partitions().between(testbed.netHost(testbed.primary()), others);
                            testbed.hold(Duration.ofSeconds(60), Duration.ofSeconds(10));
                        }),
                asymmetric("primary-unheard", "all packets from the primary's host are dropped", true),
                asymmetric("primary-deaf", "all packets to the primary's host are dropped", false),
                new Scenario(
                                11,
                                "slow-and-lossy",
                                "the network adds 200 ms of latency and loses 10 % of packets",
                                Expectation.noFailover(Duration.ZERO),
                                testbed -> {
                                    testbed.hosts().addLatency(testbed.nodeHosts(), Duration.ofMillis(200));
                                    testbed.hosts().addLatency(testbed.brokerHosts(), Duration.ofMillis(200));
                                    testbed.partitions().setPacketLoss(10);
                                    testbed.hold(Duration.ofMinutes(5), Duration.ofSeconds(20));
                                    testbed.hosts().removeLatency();
                                    testbed.partitions().setPacketLoss(0);
                                    testbed.hold(Duration.ofSeconds(10), Duration.ofSeconds(4));
                                })
                        .withConnectTimeout(Duration.ofSeconds(4)),
                new Scenario(
                        11,
                        "flapping",
                        "the primary's network link flaps 20 times",
                        Expectation.atMostOneFailover(),
                        NetworkScenarios::flap));
    }

    private static Scenario asymmetric(String name, String title, boolean dropOutgoing) {
        return new Scenario(10, name, title, Expectation.atMostOneFailover(), testbed -> {
            NetworkHost primary = testbed.netHost(testbed.primary());
            List<NetworkHost> others = new ArrayList<>(testbed.nodeHosts());
            others.addAll(testbed.brokerHosts());
            others.add(testbed.hosts().client());
            if (dropOutgoing) {
                testbed.partitions().oneWay(primary, others);
            } else {
                others.stream()
                        .filter(other -> !other.equals(primary))
                        .forEach(other -> testbed.partitions().oneWay(other, List.of(primary)));
            }
            testbed.hold(Duration.ofSeconds(60), Duration.ofSeconds(10));
        });
    }

    /// Each outage is shorter than the lease.
    private static void flap(Testbed testbed) {
        for (int flap = 0; flap < 20; flap++) {
            testbed.partitions().isolate(testbed.netHost(testbed.primary()));
            testbed.hold(Duration.ofSeconds(1), Duration.ofMillis(500));
            testbed.partitions().heal();
            testbed.hold(Duration.ofSeconds(2), Duration.ofMillis(500));
        }
        testbed.awaitWrites();
    }
}
