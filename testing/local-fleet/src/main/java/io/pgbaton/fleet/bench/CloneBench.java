package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.CliProcess;
import io.pgbaton.fleet.client.Median;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.postgres.SandboxDataDirectory;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.Host;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@picocli.CommandLine.Command(
        name = "clone",
        description = "Measures pgbaton standby clone, from the command until the standby is streaming, and compares it"
                + " with a plain pg_basebackup of the same primary. The two run in alternating order.",
        mixinStandardHelpOptions = true)
final class CloneBench implements Runnable {

    private static final Duration COPY_TIMEOUT = Duration.ofMinutes(9);
    private static final Duration STREAMING_TIMEOUT = Duration.ofMinutes(3);

    /// How long to retry. The service rejects the clone until it learns that the data directory is empty.
    private static final Duration RETRY_PERIOD = Duration.ofSeconds(30);

    private static final int ROWS_PER_MEGABYTE = 1024;
    private static final int MEGABYTES_PER_BATCH = 64;

    @Mixin
    private BenchSetup bench = new BenchSetup();

    @Option(names = "--size", paramLabel = "MB", description = "database size in megabytes (default: ${DEFAULT-VALUE})")
    private int megabytes = 2048;

    @Option(names = "--rounds", paramLabel = "N", description = "copies of each kind (default: ${DEFAULT-VALUE})")
    private int rounds = 4;

    @Override
    public void run() {
        if (rounds < 1 || megabytes < 1) {
            throw new FleetException(
                    "Invalid --rounds " + rounds + " or --size " + megabytes + ": both must be at least 1");
        }
        bench.measure(this::measure);
    }

    private List<Measurement> measure(Fleet fleet) {
        ClusterPlan cluster = fleet.plan().clusters().getFirst();
        NodePlan primary = fleet.servers().requirePrimary(cluster);
        NodePlan standby = cluster.nodes().stream()
                .filter(node -> !node.equals(primary))
                .findFirst()
                .orElseThrow(() -> new FleetException("Cluster " + cluster.name() + " has no standby"));
        fill(fleet, primary);
        try {
            awaitStreaming(fleet, cluster);
            List<Double> bare = new ArrayList<>();
            List<Double> cloned = new ArrayList<>();
            for (int round = 1; round <= rounds; round++) {
                // Alternate the order, because the first copy finds more dirty pages in the disk cache.
                boolean bareFirst = round % 2 == 1;
                if (bareFirst) {
                    bare.add(bareCopy(fleet, primary, standby));
                }
                cloned.add(clone(fleet, cluster, standby));
                if (!bareFirst) {
                    bare.add(bareCopy(fleet, primary, standby));
                }
                BenchSetup.stderr()
                        .println("round %d of %d: pg_basebackup %.1f s, standby clone %.1f s"
                                .formatted(round, rounds, bare.getLast(), cloned.getLast()));
            }
            double ratio = Median.ofDoubles(cloned) / Median.ofDoubles(bare);
            return List.of(
                    new Measurement("pg_basebackup", Median.ofDoubles(bare), "s", ""),
                    new Measurement("standby clone", Median.ofDoubles(cloned), "s", ""),
                    new Measurement("standby clone / pg_basebackup", ratio, "", "1.1"));
        } finally {
            fleet.servers().execute(primary, Secrets.APP, List.of("DROP TABLE bench_clone"));
        }
    }

    /// Inserts in batches, because sandbox statements time out after a minute.
    private void fill(Fleet fleet, NodePlan primary) {
        List<String> statements = new ArrayList<>(List.of("CREATE TABLE bench_clone (n bigint, filling text)"));
        for (int done = 0; done < megabytes; done += MEGABYTES_PER_BATCH) {
            int end = Math.min(megabytes, done + MEGABYTES_PER_BATCH);
            statements.add(rows(done * ROWS_PER_MEGABYTE, end * ROWS_PER_MEGABYTE));
        }
        statements.add("CHECKPOINT");
        BenchSetup.stderr().println("Filling " + primary.label() + " with " + megabytes + " MB");
        fleet.servers().execute(primary, Secrets.APP, statements);
    }

    /// Each row takes 1 kB in the table.
    private static String rows(int after, int last) {
        return """
                INSERT INTO bench_clone
                SELECT n, (SELECT string_agg(md5(n::text || '/' || part), '') FROM generate_series(1, 30) part)
                  FROM generate_series(%d, %d) n
                """.formatted(after + 1, last);
    }

    /// Returns the seconds that pg_basebackup takes. Uses the agent's options and the server's OS user, so that the
    /// comparison is fair.
    private static double bareCopy(Fleet fleet, NodePlan primary, NodePlan standby) {
        SandboxDataDirectory data = fleet.data(standby);
        Path copy = data.path().resolveSibling("bare-copy");
        TestDirectories.delete(copy);
        List<String> command = List.of(
                data.binaries().program("pg_basebackup"),
                "-D",
                copy.toString(),
                "-P",
                "-X",
                "stream",
                "--checkpoint=fast",
                "--no-password",
                "-d",
                primary.conninfo(Secrets.SUPERUSER, "postgres") + " passfile="
                        + fleet.folder().passfile());
        try {
            long begin = System.nanoTime();
            ExternalCommand.run(COPY_TIMEOUT, data.user().command(command));
            return seconds(begin);
        } finally {
            TestDirectories.delete(copy);
        }
    }

    /// Empties the standby's data directory and returns the seconds that the clone takes.
    private static double clone(Fleet fleet, ClusterPlan cluster, NodePlan standby) {
        wipe(fleet, standby);
        Deadline retryDeadline = Deadline.in(RETRY_PERIOD);
        while (true) {
            long begin = System.nanoTime();
            CliProcess.Result result = CliProcess.start(
                            fleet.folder(),
                            "standby",
                            "clone",
                            "--cluster",
                            cluster.name(),
                            "--node-id",
                            Integer.toString(standby.number()))
                    .awaitExit(COPY_TIMEOUT);
            double took = seconds(begin);
            if (result.status() == 0) {
                awaitStreaming(fleet, cluster);
                return took;
            }
            if (retryDeadline.isExpired()) {
                throw new FleetException("Failed to clone " + standby.label() + ": " + result);
            }
        }
    }

    private static void wipe(Fleet fleet, NodePlan standby) {
        Host host = fleet.host(standby);
        host.kill(FaultTarget.HOST);
        await(standby.label() + " to stop", () -> !host.isServerRunning() && !host.isAgentRunning());
        TestDirectories.delete(fleet.data(standby).path());
        host.start();
        await("the agent of " + standby.label() + " to start", host::isAgentRunning);
    }

    private static void awaitStreaming(Fleet fleet, ClusterPlan cluster) {
        await("a primary with every standby streaming", () -> fleet.servers().isFullyStreaming(cluster));
    }

    private static void await(String what, BooleanSupplier condition) {
        if (!Deadline.in(STREAMING_TIMEOUT).await(condition)) {
            throw new FleetException("Timed out after " + STREAMING_TIMEOUT.toSeconds() + " s waiting for " + what);
        }
    }

    private static double seconds(long begin) {
        return (System.nanoTime() - begin) / 1e9;
    }
}
