package io.pgbaton.fleet.chaos;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.ask.FailoverApi;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Runs one scenario on one fleet and reports its effect on clients.
public final class ScenarioRunner {

    private static final Duration MENDING_PATIENCE = Duration.ofMinutes(2);

    private final HostFleet hosts;
    private final ClusterPlan cluster;
    private final boolean shortened;
    private final List<String> failures = new ArrayList<>();
    private long backMillis;

    public ScenarioRunner(HostFleet hosts, boolean shortened) {
        this.hosts = hosts;
        this.cluster = hosts.fleet().plan().clusters().getFirst();
        this.shortened = shortened;
    }

    public ScenarioResult play(Scenario scenario) {
        NodePlan primary = hosts.fleet().servers().requirePrimary(cluster);
        try (ClientWatch clients =
                ClientWatch.start(hosts.fleet(), cluster, scenario.patience(), ClientWatch.on(hosts))) {
            Testbed testbed = new Testbed(hosts, clients.writer(), shortened, primary);
            act(scenario, testbed);
            mend(testbed);
            return outcome(scenario, clients.impact(backMillis), testbed.notes());
        }
    }

    private void act(Scenario scenario, Testbed testbed) {
        try {
            scenario.script().play(testbed);
        } catch (FleetException e) {
            failures.add(String.valueOf(e.getMessage()));
        }
    }

    private void mend(Testbed testbed) {
        long begin = System.nanoTime();
        try {
            testbed.restore();
            if (!Deadline.in(MENDING_PATIENCE)
                    .await(() -> hosts.fleet().servers().isWhole(cluster))) {
                failures.add("no primary with every standby streaming " + MENDING_PATIENCE.toSeconds()
                        + " s after all faults were removed");
            }
            backMillis = (System.nanoTime() - begin) / 1_000_000;
            testbed.awaitWrites();
            new FailoverApi(hosts.fleet().login()).rearm(cluster);
        } catch (FleetException e) {
            failures.add(String.valueOf(e.getMessage()));
        }
    }

    private ScenarioResult outcome(Scenario scenario, ClientImpact figures, List<String> notes) {
        List<String> broken = new ArrayList<>(failures);
        broken.addAll(scenario.expectation().broken(figures));
        return new ScenarioResult(
                scenario.number(),
                scenario.name(),
                scenario.title(),
                figures,
                notes,
                broken,
                scenario.expectation().late(figures),
                "");
    }
}
