package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.FleetLayout;
import io.pgbaton.fleet.chaos.FleetNeed;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.security.ForgeryScenarios;
import io.pgbaton.fleet.chaos.security.RotationScenarios;
import java.util.List;
import java.util.stream.Stream;

/// All scenarios, by topic. Topics with the same [FleetLayout] are adjacent, so that a run starts few fleets.
public enum ScenarioCatalog {
    /// Faults of servers, agents, hosts and the network.
    HOSTS,
    /// Clients that reach the primary through a virtual IP address, PgBouncer, HAProxy or Consul.
    ROUTING,
    SWITCHOVERS,
    MISTAKES,
    /// Faults of the only broker and the only failover service.
    CONTROL_PLANE,
    /// Reboots, load and policy changes.
    ROUTINE,
    /// Faults of one of two failover services.
    TAKEOVERS,
    DISKS_AND_CLOCKS,
    UPGRADES,
    /// The loss of a zone, of Kafka or of all power.
    OUTAGES,
    SECURITY;

    public List<Scenario> scenarios() {
        return switch (this) {
            case HOSTS ->
                on(FleetLayout.STANDARD, List.of(ServerScenarios.all(), NetworkScenarios.all(), RejoinScenarios.all()));
            case ROUTING ->
                on(
                        FleetLayout.STANDARD,
                        List.of(
                                List.of(VirtualIpScenario.SCENARIO),
                                needing(FleetNeed.POOLER, PoolerScenarios.all()),
                                needing(FleetNeed.ROUTERS, RoutingScenarios.all())));
            case SWITCHOVERS ->
                on(
                        FleetLayout.STANDARD,
                        List.of(
                                needing(FleetNeed.POOLER, SwitchoverScenarios.withPooler()),
                                SwitchoverScenarios.all()));
            case MISTAKES ->
                on(
                        FleetLayout.STANDARD,
                        List.of(
                                ServerMistakes.all(),
                                FileMistakes.all(),
                                SettingMistakes.all(),
                                LoginMistakes.all(),
                                KafkaMistakes.all()));
            case CONTROL_PLANE -> on(FleetLayout.STANDARD, List.of(KafkaFaultScenarios.all()));
            case ROUTINE ->
                on(
                        FleetLayout.STANDARD,
                        List.of(
                                RoutineScenarios.all(),
                                OfflineScenarios.all(),
                                PolicyScenarios.all(),
                                List.of(RoutineScenarios.saturation())));
            case TAKEOVERS -> on(FleetLayout.TWO_SERVICES, List.of(KafkaFaultScenarios.withTwoServices()));
            case DISKS_AND_CLOCKS ->
                on(
                        FleetLayout.TWO_SERVICES,
                        List.of(
                                needing(FleetNeed.DISKS, DiskScenarios.all()),
                                needing(FleetNeed.CLOCKS, ClockScenarios.all())));
            case UPGRADES ->
                on(
                        FleetLayout.OLDER_VERSION,
                        List.of(List.of(
                                RollingUpgrade.SCENARIO, RollingUpgrade.WITH_CRASHES, RollingUpgrade.SYNCHRONOUS)));
            case OUTAGES ->
                on(
                        FleetLayout.ZONES,
                        List.of(
                                ZoneScenarios.all(),
                                KafkaFaultScenarios.withThreeBrokers(),
                                KafkaOutageScenarios.all(),
                                RecoveryScenarios.all()));
            case SECURITY -> on(FleetLayout.LOOPBACK, List.of(ForgeryScenarios.all(), RotationScenarios.all()));
        };
    }

    /// Returns all scenarios in execution order.
    public static List<Scenario> all() {
        return Stream.of(values()).flatMap(topic -> topic.scenarios().stream()).toList();
    }

    /// Returns the scenarios with the given names in execution order, or all if `names` is empty.
    public static List<Scenario> named(List<String> names) {
        List<String> known = all().stream().map(Scenario::name).toList();
        for (String name : names) {
            if (!known.contains(name)) {
                throw new FleetException(
                        "Unknown scenario " + name + ". Available scenarios: " + String.join(", ", known));
            }
        }
        return all().stream()
                .filter(scenario -> names.isEmpty() || names.contains(scenario.name()))
                .toList();
    }

    private static List<Scenario> on(FleetLayout layout, List<List<Scenario>> groups) {
        return groups.stream()
                .flatMap(List::stream)
                .map(scenario -> scenario.on(layout))
                .toList();
    }

    private static List<Scenario> needing(FleetNeed need, List<Scenario> scenarios) {
        return scenarios.stream().map(scenario -> scenario.needing(need)).toList();
    }
}
