package io.pgbaton.realcluster;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.plan.ServiceKind;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetComponent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Takes a cluster of each major version of PostgreSQL through the same sequence of faults and operations. After the
/// first step, the agents have only the documented privileges.
@Tag("versions")
class MajorVersionsTest {

    /// The versions that share a fleet. Two cores are enough for two clusters, but not for four.
    static List<List<Integer>> versions() {
        return System.getenv().getOrDefault("PG_BINDIR", "").isBlank()
                ? List.of(List.of(13, 18), List.of(14, 15), List.of(16, 17))
                : List.of(List.of(PostgresBinaries.find().majorVersion()));
    }

    @ParameterizedTest(name = "PostgreSQL {0}")
    @MethodSource("versions")
    void clusterSurvivesFaultsAndOperations(List<Integer> majors) throws Exception {
        List<Integer> installed = majors.stream()
                .filter(major -> PostgresBinaries.ofVersion(major).isPresent())
                .toList();
        assumeFalse(installed.isEmpty(), "none of the PostgreSQL versions " + majors + " is installed");
        // With the default timeouts, a busy machine could trigger an extra failover or abort the WAL tail copy.
        Sandbox sandbox = Sandbox.with(
                        "--clusters=" + installed.size(),
                        "--standbys=2",
                        "--agent=hang_timeout=10s",
                        "--failover=pgbaton.failover.tail-rescue-timeout=20s")
                .preferring(installed);
        try {
            sandbox.start();
            runSteps(sandbox, installed);
        } finally {
            sandbox.close();
        }
        majors.forEach(PostgresBinaries::assumeVersion);
    }

    private static void runSteps(Sandbox sandbox, List<Integer> majors) throws Exception {
        Fleet fleet = sandbox.fleet();
        Files.writeString(sandbox.passfile(), ScenarioCluster.PASSFILE_ENTRY, StandardOpenOption.APPEND);
        Map<Integer, ScenarioCluster> clusters = majors.stream()
                .collect(Collectors.toMap(
                        major -> major,
                        major -> new ScenarioCluster(
                                sandbox, fleet, fleet.plan().clusters().get(majors.indexOf(major)), major)));

        onAll(clusters, ScenarioCluster::switchesToDocumentedRole);
        onAll(clusters, ScenarioCluster::hasOnlyReviewedParameters);
        onAll(clusters, ScenarioCluster::changesAccessAndStaysFit);
        onAll(clusters, ScenarioCluster::losesNoRowInCrash);
        onAll(clusters, ScenarioCluster::rewindsLostPrimary);
        onAll(clusters, ScenarioCluster::losesNoRowInSwitchover);
        onAll(clusters, ScenarioCluster::clonesStandby);
        onAll(clusters, ScenarioCluster::changesParametersWithRollingRestart);
        enableSynchronousMode(fleet);
        onAll(clusters, ScenarioCluster::losesNoRowWithHostInSynchronousMode);
    }

    private static void enableSynchronousMode(Fleet fleet) throws IOException {
        ServiceInstance service = ServiceInstance.first(ServiceKind.FAILOVER);
        Files.writeString(
                fleet.folder().configuration(service),
                "pgbaton.failover.synchronous-mode=on\n",
                StandardOpenOption.APPEND);
        FleetComponent failover = FleetComponent.named(fleet, service.name()).orElseThrow();
        failover.stop();
        failover.start();
    }

    /// Runs a step on all clusters at once.
    private static void onAll(Map<Integer, ScenarioCluster> clusters, ThrowingConsumer<ScenarioCluster> step) {
        Map<Integer, Future<?>> results = new TreeMap<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            clusters.forEach((major, cluster) -> results.put(major, threads.submit(() -> step.accept(cluster))));
        }
        results.forEach((major, result) ->
                assertThatCode(result::get).as("PostgreSQL %d", major).doesNotThrowAnyException());
    }
}
