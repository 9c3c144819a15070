package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.hosts.NetworkHost;
import io.pgbaton.fleet.run.FaultTarget;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Scenarios with wall clock jumps, on a fleet in which every host has a separate clock. Leases and deadlines use
/// monotonic clocks, and ages use the reader's clock, so jumps must have no effect.
final class ClockScenarios {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration LEASE = Duration.ofSeconds(3);

    private ClockScenarios() {}

    static List<Scenario> all() {
        return List.of(
                new Scenario(
                        23,
                        "clocks-jump",
                        "the clocks of servers, brokers and services jump by an hour, one at a time",
                        Expectation.noFailover(Duration.ofSeconds(1)),
                        testbed -> {
                            jumpInTurn(testbed, HOUR);
                            jumpInTurn(testbed, HOUR.negated());
                            testbed.hosts().resetClocks();
                            hold(testbed);
                        }),
                new Scenario(
                        23,
                        "clocks-apart",
                        "the clocks of servers, brokers and services are hours apart, and the postmaster is killed",
                        Expectation.failover(Expectation.Loss.NONE, LEASE.plusSeconds(1)),
                        testbed -> {
                            testbed.hosts()
                                    .clock(testbed.netHost(testbed.primary()))
                                    .jump(HOUR.negated());
                            testbed.brokerHosts()
                                    .forEach(host -> testbed.hosts().clock(host).jump(HOUR));
                            testbed.serviceHosts()
                                    .forEach(host -> testbed.hosts().clock(host).jump(HOUR.multipliedBy(-3)));
                            hold(testbed);
                            testbed.host(testbed.primary()).kill(FaultTarget.POSTMASTER);
                            testbed.awaitSuccessorOf(testbed.primary());
                        }));
    }

    /// Shifts the clocks one at a time: the primary, the standbys, the brokers, then the services.
    private static void jumpInTurn(Testbed testbed, Duration offset) {
        Stream<NetworkHost> nodes = Stream.concat(Stream.of(testbed.primary()), testbed.standbys().stream())
                .map(testbed::netHost);
        Stream.of(nodes, testbed.brokerHosts().stream(), testbed.serviceHosts().stream())
                .flatMap(hosts -> hosts)
                .forEach(host -> {
                    testbed.hosts().clock(host).jump(offset);
                    hold(testbed);
                });
    }

    private static void hold(Testbed testbed) {
        testbed.hold(Duration.ofSeconds(20), LEASE.multipliedBy(2));
    }
}
