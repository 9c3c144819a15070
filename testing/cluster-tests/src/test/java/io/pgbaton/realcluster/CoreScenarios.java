package io.pgbaton.realcluster;

import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.plan.ServiceKind;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetComponent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/// Runs the core scenarios on several major versions of PostgreSQL. One secured fleet has a cluster for each version,
/// and each scenario runs on all clusters at once. After the first one, the agents have only the documented privileges.
/// Two cores are enough for two clusters, but not for four.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class CoreScenarios {

    private final List<Integer> majors;
    private final Map<Integer, ScenarioCluster> clusters = new HashMap<>();
    private final Set<Integer> failed = ConcurrentHashMap.newKeySet();
    private Sandbox sandbox;
    private Fleet fleet;

    CoreScenarios(List<Integer> majors) {
        this.majors = majors;
    }

    @BeforeAll
    void startFleet() throws IOException, InterruptedException {
        List<Integer> installed = majors.stream()
                .filter(major -> PostgresBinaries.ofVersion(major).isPresent())
                .toList();
        assumeFalse(installed.isEmpty(), "none of the PostgreSQL versions " + majors + " is installed");
        // With the default timeouts, a busy machine could trigger an extra failover or abort the WAL tail copy.
        sandbox = Sandbox.up(
                "--postgres=" + installed.stream().map(String::valueOf).collect(Collectors.joining(",")),
                "--clusters=" + installed.size(),
                "--standbys=2",
                "--agent=hang_timeout=10s",
                "--failover=pgbaton.failover.tail-rescue-timeout=20s");
        fleet = sandbox.fleet();
        Files.writeString(sandbox.passfile(), ScenarioCluster.PASSFILE_ENTRY, StandardOpenOption.APPEND);
        for (int index = 0; index < installed.size(); index++) {
            int major = installed.get(index);
            clusters.put(
                    major,
                    new ScenarioCluster(sandbox, fleet, fleet.plan().clusters().get(index), major));
        }
    }

    @AfterAll
    void stopFleet() throws IOException, InterruptedException {
        if (sandbox == null) {
            return;
        }
        try {
            if (!failed.isEmpty()) {
                fleet.copyLogs(Path.of("target", getClass().getSimpleName()).toAbsolutePath());
            }
        } finally {
            sandbox.close();
        }
    }

    @TestFactory
    @Order(1)
    Stream<DynamicTest> leastPrivilege() {
        return onEveryMajor("least privilege", ScenarioCluster::switchesToDocumentedRole);
    }

    @TestFactory
    @Order(2)
    Stream<DynamicTest> crash() {
        return onEveryMajor("crash", ScenarioCluster::losesNoRowInCrash);
    }

    @TestFactory
    @Order(3)
    Stream<DynamicTest> hostLoss() {
        return onEveryMajor("host loss with rewind", ScenarioCluster::rewindsLostPrimary);
    }

    @TestFactory
    @Order(4)
    Stream<DynamicTest> switchover() {
        return onEveryMajor("switchover", ScenarioCluster::losesNoRowInSwitchover);
    }

    @TestFactory
    @Order(5)
    Stream<DynamicTest> cloneStandby() {
        return onEveryMajor("clone", ScenarioCluster::clonesStandby);
    }

    @TestFactory
    @Order(6)
    Stream<DynamicTest> rollingRestart() {
        return onEveryMajor("parameters and rolling restart", ScenarioCluster::changesParametersWithRollingRestart);
    }

    @TestFactory
    @Order(7)
    Stream<DynamicTest> synchronousMode() throws IOException {
        ServiceInstance service = ServiceInstance.first(ServiceKind.FAILOVER);
        Files.writeString(
                fleet.folder().configuration(service),
                "pgbaton.failover.synchronous-mode=on\n",
                StandardOpenOption.APPEND);
        FleetComponent failover = FleetComponent.named(fleet, service.name()).orElseThrow();
        failover.stop();
        failover.start();
        return onEveryMajor("synchronous mode", ScenarioCluster::losesNoRowWithHostInSynchronousMode);
    }

    private interface Scenario {
        void runOn(ScenarioCluster cluster) throws Exception;
    }

    /// Runs the scenario, and returns one test for each version that reports its result.
    private Stream<DynamicTest> onEveryMajor(String name, Scenario scenario) {
        Set<Integer> failedEarlier = Set.copyOf(failed);
        Map<Integer, Throwable> failures = new ConcurrentHashMap<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            clusters.forEach((major, cluster) -> threads.execute(() -> {
                try {
                    if (!failedEarlier.contains(major)) {
                        scenario.runOn(cluster);
                    }
                } catch (Throwable failure) {
                    failures.put(major, failure);
                }
            }));
        }
        failed.addAll(failures.keySet());
        return majors.stream()
                .map(major -> dynamicTest(name + " on PostgreSQL " + major, () -> {
                    assumeTrue(clusters.containsKey(major), "PostgreSQL " + major + " is not installed");
                    assumeFalse(failedEarlier.contains(major), "an earlier scenario failed on this cluster");
                    Throwable failure = failures.get(major);
                    if (failure != null) {
                        throw new AssertionError(name + " failed on PostgreSQL " + major + ": " + failure, failure);
                    }
                }));
    }
}
