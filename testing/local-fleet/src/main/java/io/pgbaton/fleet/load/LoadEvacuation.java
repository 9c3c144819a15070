package io.pgbaton.fleet.load;

import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.CliProcess;
import io.pgbaton.fleet.run.Fleet;
import java.util.List;
import java.util.Optional;

/// Evacuates the location of all simulated primaries. The CLI is killed after a fifth of them, and the failover
/// service after half.
record LoadEvacuation(Fleet fleet, List<LoadCluster> clusters) {

    private static final int PARALLEL = 50;

    void run(Runnable restartService, LoadReport report) {
        long begin = System.nanoTime();
        CliProcess cli = CliProcess.start(
                fleet.folder(), "fleet", "evacuate", "--location", "zone-1", "--parallel", Integer.toString(PARALLEL));
        awaitMoved(Math.ceilDiv(clusters.size(), 5));
        cli.kill();
        awaitMoved(clusters.size() / 2);
        report.add("service killed after", (System.nanoTime() - begin) / 1e9, "s");
        restartService.run();
        awaitMoved(clusters.size());
        LoadWaits.await(
                "the operation to complete",
                () -> Optional.ofNullable(clusters.getFirst()
                                .view()
                                .policy()
                                .managedState()
                                .control())
                        .filter(control -> control.status() == OperationControl.Status.DONE)
                        .isPresent());
        report.add("completed after", (System.nanoTime() - begin) / 1e9, "s");
        long once = clusters.stream().filter(cluster -> cluster.moves() == 1).count();
        report.add("primaries that moved exactly once", (double) once, "");
        if (once != clusters.size()) {
            throw new FleetException("Some primaries moved more than once");
        }
    }

    private void awaitMoved(int count) {
        LoadWaits.await(
                count + " primaries to move",
                () -> clusters.stream().filter(cluster -> cluster.moves() > 0).count() >= count);
    }
}
