package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.CliProcess;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.client.AcknowledgedRow;
import io.pgbaton.fleet.client.PgBouncer;
import io.pgbaton.fleet.client.PooledWriter;
import io.pgbaton.fleet.client.SurvivingRows;
import io.pgbaton.fleet.client.WriteClient;
import io.pgbaton.fleet.client.WriteGap;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.Teardown;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetLauncher;
import io.pgbaton.fleet.run.LaunchOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "restart",
        description =
                "Changes shared_buffers on several real clusters and restarts them, each with a writing client. The first cluster also has clients behind PgBouncer. Starts a dedicated fleet.",
        mixinStandardHelpOptions = true)
final class RestartBench implements Runnable {

    private static final Duration TIMEOUT = Duration.ofMinutes(20);
    private static final int ROWS_PER_SECOND = 50;
    private static final String VALUE = "48MB";

    @Mixin
    private BenchSetup bench = new BenchSetup();

    @Option(names = "--clusters", paramLabel = "N", description = "number of clusters (default: ${DEFAULT-VALUE})")
    private int clusters = 5;

    @Option(names = "--standbys", paramLabel = "N", description = "standbys per cluster (default: ${DEFAULT-VALUE})")
    private int standbys = 2;

    private final List<Measurement> measurements = new ArrayList<>();

    @Override
    public void run() {
        LaunchOptions options = new LaunchOptions(_ -> List.of(), LaunchOptions.Readers.NONE, "", _ -> {});
        try (Teardown teardown = Teardown.begin()) {
            Fleet fleet = teardown.register(
                    FleetLauncher.run(
                            bench.unusedFolder(),
                            FleetPlan.of(FleetPlan.DEFAULT_BASE_PORT, 1, clusters, standbys),
                            options,
                            BenchSetup.stderr()),
                    FleetBench::remove);
            List<ClusterPlan> all = fleet.plan().clusters();
            PgBouncer pooler = teardown.register(
                    PgBouncer.startOn(fleet, all.getFirst().nodes().getLast()), PgBouncer::kill);
            PooledWriter pooled = teardown.register(
                    PooledWriter.start(
                            all.getFirst(),
                            fleet.servers(),
                            pooler,
                            new PooledWriter.Load("pooled_writes", 4, ROWS_PER_SECOND)),
                    PooledWriter::close);
            Map<ClusterPlan, WriteClient> writers = new LinkedHashMap<>();
            all.forEach(cluster -> writers.put(
                    cluster,
                    teardown.register(
                            WriteClient.start(cluster, fleet.servers(), ROWS_PER_SECOND), WriteClient::close)));
            // The first switchovers of a new fleet are the slowest, so compare with both sides.
            writers.forEach((cluster, writer) -> switchOverForComparison(fleet, cluster, writer, "before"));
            long begin = System.nanoTime();
            time(fleet, "cluster config set --name * shared_buffers=" + VALUE);
            time(fleet, "fleet restart --pending");

            writers.forEach((cluster, writer) -> check(fleet, cluster, writer.log(), begin));
            writers.forEach((cluster, writer) -> switchOverForComparison(fleet, cluster, writer, "after"));
            pooled.close();
            measurements.add(new Measurement(
                    "through PgBouncer: rows written", pooled.log().size(), "", ""));
            measurements.add(
                    new Measurement("through PgBouncer: errors", pooled.errors().size(), "", ""));
            require(pooled.errors().isEmpty(), "Clients of PgBouncer saw errors: " + pooled.errors());
        } finally {
            bench.print(measurements);
        }
    }

    private void time(Fleet fleet, String command) {
        long begin = System.nanoTime();
        CliProcess.Result result =
                CliProcess.start(fleet.folder(), command.split(" ", -1)).awaitExit(TIMEOUT);
        require(result.status() == 0, command + ": " + result);
        measurements.add(new Measurement(command, (System.nanoTime() - begin) / 1e9, "s", ""));
    }

    private void switchOverForComparison(Fleet fleet, ClusterPlan cluster, WriteClient writer, String when) {
        long begin = System.nanoTime();
        new FailoverApi(fleet.login()).switchOver(cluster.name(), TIMEOUT);
        int rows = writer.acknowledged();
        require(
                Deadline.in(TIMEOUT)
                        .pollingEvery(Duration.ofSeconds(1))
                        .await(() ->
                                writer.acknowledged() > rows && fleet.servers().isFullyStreaming(cluster)),
                cluster.name() + " did not recover");
        measurements.add(new Measurement(
                cluster.name() + ": write gap of a plain switchover " + when,
                (double) WriteGap.longest(writer.log(), begin, System.nanoTime())
                        .orElseThrow()
                        .millis(),
                "ms",
                ""));
    }

    private void check(Fleet fleet, ClusterPlan cluster, List<AcknowledgedRow> log, long sinceNanos) {
        List<Long> gaps = IntStream.range(1, log.size())
                .filter(index -> log.get(index).atNanos() - sinceNanos > 0)
                .mapToObj(index -> new WriteGap(log.get(index - 1), log.get(index)).millis())
                .sorted(Comparator.reverseOrder())
                .toList();
        int lost = SurvivingRows.on(fleet.servers().requirePrimary(cluster), fleet.servers())
                .lost(log)
                .size();
        measurements.add(new Measurement(
                cluster.name() + ": longest write gap", gaps.get(0).doubleValue(), "ms", ""));
        measurements.add(
                new Measurement(cluster.name() + ": second longest", gaps.get(1).doubleValue(), "ms", ""));
        measurements.add(new Measurement(cluster.name() + ": rows lost", lost, "", ""));
        require(lost == 0, cluster.name() + " lost acknowledged rows");
        cluster.nodes()
                .forEach(node -> fleet.servers()
                        .execute(
                                node,
                                "postgres",
                                List.of("DO $$ BEGIN ASSERT current_setting('shared_buffers') = '" + VALUE
                                        + "', 'shared_buffers is unchanged'; END $$")));
    }

    private static void require(boolean condition, String failure) {
        if (!condition) {
            throw new FleetException(failure);
        }
    }
}
