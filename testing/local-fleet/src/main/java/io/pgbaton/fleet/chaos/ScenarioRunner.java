package io.pgbaton.fleet.chaos;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Runs one scenario on one fleet and reports its effect on clients.
public final class ScenarioRunner {

    private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(2);

    private final HostFleet hosts;
    private final ClusterPlan cluster;
    private final boolean shortened;
    private final List<String> failures = new ArrayList<>();
    private long recoveryMillis;

    public ScenarioRunner(HostFleet hosts, boolean shortened) {
        this.hosts = hosts;
        this.cluster = hosts.fleet().plan().clusters().getFirst();
        this.shortened = shortened;
    }

    public ScenarioResult run(Scenario scenario) {
        NodePlan primary = hosts.fleet().servers().requirePrimary(cluster);
        try (ClientObserver clients =
                ClientObserver.start(hosts.fleet(), cluster, scenario.connectTimeout(), ClientObserver.on(hosts))) {
            Testbed testbed = new Testbed(hosts, clients.writer(), shortened, primary);
            injectFault(scenario, testbed);
            recover(testbed);
            return outcome(scenario, clients.impact(recoveryMillis), testbed);
        }
    }

    private void injectFault(Scenario scenario, Testbed testbed) {
        try {
            scenario.script().run(testbed);
        } catch (FleetException e) {
            failures.add(String.valueOf(e.getMessage()));
        }
    }

    private void recover(Testbed testbed) {
        long begin = System.nanoTime();
        try {
            testbed.restore();
            hosts.fleet().awaitBrokers();
            if (!Deadline.in(RECOVERY_TIMEOUT)
                    .await(() -> hosts.fleet().servers().isFullyStreaming(cluster))) {
                failures.add("no primary with every standby streaming " + RECOVERY_TIMEOUT.toSeconds()
                        + " s after all faults were removed");
            }
            recoveryMillis = (System.nanoTime() - begin) / 1_000_000;
            testbed.awaitWrites();
            new FailoverApi(hosts.fleet().login()).rearm(cluster);
        } catch (FleetException e) {
            failures.add(String.valueOf(e.getMessage()));
        }
    }

    private ScenarioResult outcome(Scenario scenario, ClientImpact impact, Testbed testbed) {
        List<String> broken = new ArrayList<>(failures);
        broken.addAll(scenario.expectation().broken(impact));
        List<String> late = new ArrayList<>(testbed.missedTargets());
        late.addAll(scenario.expectation().late(impact));
        return new ScenarioResult(
                scenario.number(), scenario.name(), scenario.title(), impact, testbed.notes(), broken, late, "");
    }
}
