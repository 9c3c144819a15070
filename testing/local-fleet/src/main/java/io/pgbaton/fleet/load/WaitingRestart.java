package io.pgbaton.fleet.load;

import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.CliProcess;
import io.pgbaton.fleet.run.Fleet;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;

/// A restart of all simulated clusters, which waits for a maintenance window that does not open during the run.
record WaitingRestart(Fleet fleet, List<LoadCluster> clusters) {

    void during(Runnable measurement, LoadReport report) {
        DayOfWeek day = LocalDate.now(ZoneOffset.UTC).plusDays(3).getDayOfWeek();
        run(
                "cluster",
                "policy",
                "set",
                "--name",
                "*",
                "--parallel",
                "500",
                "maintenance_window=" + day + " 02:00-04:00 UTC");
        long begin = System.nanoTime();
        CliProcess restart = CliProcess.start(fleet.folder(), "fleet", "restart");
        LoadWaits.await(
                "all restarts to be announced",
                () -> clusters.stream().allMatch(cluster -> task(cluster).due() != null));
        report.add("all restarts announced after", (System.nanoTime() - begin) / 1e9, "s");
        restart.kill();

        measurement.run();

        run("operation", "cancel", task(clusters.getFirst()).operation().id().value());
        run("cluster", "policy", "reset", "--name", "*", "--parallel", "500", "maintenance_window");
    }

    private static OperationTask task(LoadCluster cluster) {
        return Objects.requireNonNull(cluster.view().policy().managedState().task());
    }

    private void run(String... command) {
        CliProcess.Result result = CliProcess.start(fleet.folder(), command).awaitExit(LoadWaits.TIMEOUT);
        if (result.status() != 0) {
            throw new FleetException("pgbaton " + String.join(" ", command) + " failed with " + result);
        }
    }
}
