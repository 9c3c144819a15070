package io.pgbaton.monitor.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.api.JsonResponse;
import io.pgbaton.monitor.diagnose.FailoverParameters;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.Views;
import io.pgbaton.monitor.fleet.FindingThresholds;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Catches work that wrongly grows with the fleet size. The measure is allocated memory, which does not depend on the
/// machine's speed. `./bench monitor` measures the time.
class TenThousandClustersTest {

    private static final int CLUSTERS = 10_000;
    private static final int PAGE = 100;
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

    private static final LiveFleet FLEET = new LiveFleet(FindingThresholds.DEFAULTS);
    private static final FleetSummaries SUMMARIES = new FleetSummaries(FLEET, FailoverParameters.DEFAULTS);

    private static long costOfWholeFleet;

    @BeforeAll
    static void fill() {
        for (int number = 0; number < CLUSTERS; number++) {
            String name = "c" + (CLUSTERS + number);
            FLEET.apply(Views.steady(name, 1, 3), 0, number);
            FLEET.apply(Node.of(name, 1).described(), NOW);
        }
        sendHeartbeats(1);
        SUMMARIES.refresh(FLEET.clusters(), NOW);
        costOfWholeFleet = costOfPage(CLUSTERS);
    }

    private static void sendHeartbeats(long sequence) {
        for (int number = 0; number < CLUSTERS; number++) {
            String name = "c" + (CLUSTERS + number);
            long written = 1_000_000 * sequence + number;
            FLEET.apply(Node.of(name, 1).primary(sequence, written), NOW);
            FLEET.apply(Node.of(name, 2).standby(sequence, 1, written, written - 100), NOW);
            FLEET.apply(Node.of(name, 3).standby(sequence, 1, written, written), NOW);
        }
    }

    /// Measures the second call, because the first one loads classes.
    private static long allocatedBy(Runnable call) {
        call.run();
        long before = THREADS.getCurrentThreadAllocatedBytes();
        call.run();
        return THREADS.getCurrentThreadAllocatedBytes() - before;
    }

    private static long costOfPage(int size) {
        return allocatedBy(() -> {
            List<ClusterStatus> page = SUMMARIES.visibleTo(_ -> true).changedSince(0).stream()
                    .limit(size)
                    .flatMap(summary -> FLEET.status(summary.cluster()).stream())
                    .toList();
            JsonResponse _ = JsonResponse.ofStatus(page);
        });
    }

    @Test
    void pageCostsFractionOfWholeFleet() {
        assertThat(costOfPage(PAGE)).isLessThan(costOfWholeFleet / 20);
    }

    @Test
    void routineHeartbeatsRefreshFractionOfFleet() {
        long everyCluster = allocatedBy(
                () -> new FleetSummaries(FLEET, FailoverParameters.DEFAULTS).refresh(FLEET.clusters(), NOW));
        sendHeartbeats(2);
        SUMMARIES.refresh(FLEET.clusters(), NOW);
        sendHeartbeats(3);

        long before = THREADS.getCurrentThreadAllocatedBytes();
        SUMMARIES.refresh(FLEET.clusters(), NOW);

        assertThat(THREADS.getCurrentThreadAllocatedBytes() - before).isLessThan(everyCluster / 5);
        assertThat(SUMMARIES.visibleTo(new ClusterId("c10007")::equals).entries())
                .hasSize(1);
    }

    @Test
    void summariesCostFractionOfFullStatus() {
        long summaries = allocatedBy(() -> {
            JsonResponse _ = JsonResponse.of(SUMMARIES.current().changedSince(0));
        });

        assertThat(summaries).isLessThan(costOfWholeFleet / 20);
    }
}
