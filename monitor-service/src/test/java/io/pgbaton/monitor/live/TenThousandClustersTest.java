package io.pgbaton.monitor.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.api.JsonResponse;
import io.pgbaton.monitor.diagnose.FailoverParameters;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.Views;
import io.pgbaton.monitor.fleet.FindingThresholds;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Measures the CPU cost of a large fleet without Kafka. The generous limits catch only work that wrongly grows
/// with the fleet size.
class TenThousandClustersTest {

    private static final int CLUSTERS = 10_000;
    private static final int PAGE = 100;
    private static final int CALLS = 100;
    private static final ThreadMXBean CLOCK = ManagementFactory.getThreadMXBean();

    private static final LiveFleet FLEET = new LiveFleet(FindingThresholds.DEFAULTS);
    private static final FleetSummaries SUMMARIES = new FleetSummaries(FLEET, FailoverParameters.DEFAULTS);

    @BeforeAll
    static void fill() {
        for (int number = 0; number < CLUSTERS; number++) {
            String name = "c" + (CLUSTERS + number);
            FLEET.apply(Views.steady(name, 1, 3), 0, number);
            FLEET.apply(Node.of(name, 1).described(), Instant.now());
        }
        sendHeartbeats(1);
        SUMMARIES.refresh(FLEET.clusters(), FLEET.instant());
    }

    private static void sendHeartbeats(long sequence) {
        for (int number = 0; number < CLUSTERS; number++) {
            String name = "c" + (CLUSTERS + number);
            long written = 1_000_000 * sequence + number;
            FLEET.apply(Node.of(name, 1).primary(sequence, written), Instant.now());
            FLEET.apply(Node.of(name, 2).standby(sequence, 1, written, written - 100), Instant.now());
            FLEET.apply(Node.of(name, 3).standby(sequence, 1, written, written), Instant.now());
        }
    }

    /// Returns sorted CPU times in milliseconds, which other load on the machine does not affect.
    private static double[] measureCpu(int calls, Runnable call) {
        double[] millis = new double[calls];
        for (int iteration = 0; iteration < calls; iteration++) {
            long start = CLOCK.getCurrentThreadCpuTime();
            call.run();
            millis[iteration] = (CLOCK.getCurrentThreadCpuTime() - start) / 1e6;
        }
        Arrays.sort(millis);
        return millis;
    }

    private static void report(String label, double[] millis) {
        System.out.printf(
                "%s: median %.1f ms, p99 %.1f ms%n",
                label, millis[millis.length / 2], millis[millis.length * 99 / 100]);
    }

    @Test
    void pageCostDoesNotGrowWithFleet() {
        double[] millis = measureCpu(CALLS, () -> {
            List<ClusterStatus> page = SUMMARIES.visibleTo(_ -> true).changedSince(0).stream()
                    .limit(PAGE)
                    .flatMap(summary -> FLEET.status(summary.cluster()).stream())
                    .toList();
            JsonResponse _ = JsonResponse.ofStatus(page);
        });
        report("a page of 100 clusters", millis);

        assertThat(millis[CALLS / 2]).isLessThan(50);
    }

    @Test
    void refreshUsesFractionOfOneCore() {
        long[] sequence = {2};
        for (int warm = 0; warm < 5; warm++) {
            sendHeartbeats(sequence[0]++);
            SUMMARIES.refresh(FLEET.clusters(), FLEET.instant());
        }
        double[] millis = measureCpu(40, () -> SUMMARIES.refresh(FLEET.clusters(), FLEET.instant()));
        report("summary refresh (twice per second)", millis);

        assertThat(millis[20]).isLessThan(100);
        assertThat(SUMMARIES.visibleTo(new ClusterId("c10007")::equals).entries())
                .hasSize(1);
    }

    @Test
    void serializesWholeFleetQuickly() {
        double[] millis = measureCpu(20, () -> {
            JsonResponse _ = JsonResponse.of(SUMMARIES.current().changedSince(0));
        });
        report("all summaries as JSON", millis);

        assertThat(millis[10]).isLessThan(200);
    }
}
