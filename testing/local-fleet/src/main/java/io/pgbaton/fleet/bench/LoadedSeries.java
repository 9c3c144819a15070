package io.pgbaton.fleet.bench;

import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.chaos.ClientObserver;
import io.pgbaton.fleet.chaos.HostFleet;
import io.pgbaton.fleet.chaos.PgbenchDatabase;
import io.pgbaton.fleet.chaos.PgbenchLoad;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.postgres.SandboxDataDirectory;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.Host;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Measures each [LoadedFault] once while pgbench runs at full speed. The fleet is unusable afterward.
final class LoadedSeries implements AutoCloseable {

    private static final Duration WARM_UP =
            Duration.ofMillis(ThroughputDip.REFERENCE_MILLIS).plusSeconds(3);
    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration THROUGHPUT_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration PGBENCH_STARTUP = Duration.ofSeconds(3);
    private static final int ROWS_PER_SECOND = 100;

    private final HostFleet hosts;
    private final Fleet fleet;
    private final PgbenchDatabase database;
    private final ClusterPlan cluster;
    private final FailoverApi failover;
    private final PgbenchLoad pgbench;

    private LoadedSeries(HostFleet hosts) {
        this.hosts = hosts;
        this.fleet = hosts.fleet();
        this.database = new PgbenchDatabase(fleet);
        this.cluster = database.cluster();
        this.failover = new FailoverApi(fleet.login());
        this.pgbench = new PgbenchLoad(hosts);
    }

    static Map<LoadedFault, LoadedSample> measureOn(HostFleet hosts, ConsoleOutput console) {
        try (LoadedSeries series = new LoadedSeries(hosts)) {
            return series.run(console);
        }
    }

    private Map<LoadedFault, LoadedSample> run(ConsoleOutput console) {
        database.fill(PgbenchDatabase.DEFAULT_MEGABYTES, console);
        Map<LoadedFault, LoadedSample> samples = new EnumMap<>(LoadedFault.class);
        NodePlan primary = fleet.servers().requirePrimary(cluster);
        pgbench.restartOn(primary);
        for (LoadedFault fault : LoadedFault.values()) {
            if (fault.baseline().isPresent()) {
                failover.rearm(cluster);
            } else {
                cluster.nodes().forEach(node -> killGuardAndAgent(fleet.host(node)));
            }
            // A replay backlog from the previous fault must not count toward this one.
            database.awaitReplay(primary);
            try (ClientObserver observer = ClientObserver.start(hosts, cluster, CONNECT_TIMEOUT, ROWS_PER_SECOND)) {
                Deadline.in(WARM_UP).await(() -> false);
                if (!writtenNode(observer).equals(primary)) {
                    throw new FleetException("The load alone caused a failover from " + primary.label());
                }
                LoadedSample sample = measure(fault, primary, observer);
                console.println(fault.label() + ": " + sample.summary());
                samples.put(fault, sample);
                primary = writtenNode(observer);
            }
        }
        return samples;
    }

    @Override
    public void close() {
        pgbench.close();
    }

    /// The guard and the agent would fence a server that is writable without a lease.
    private static void killGuardAndAgent(Host host) {
        if (host.isGuardRunning()) {
            host.kill(FaultTarget.GUARD);
        }
        if (host.isAgentRunning()) {
            host.kill(FaultTarget.AGENT);
        }
    }

    private LoadedSample measure(LoadedFault fault, NodePlan old, ClientObserver observer) {
        Instant start = Instant.now();
        long begin = System.nanoTime();
        Map<String, Long> scriptPhases = Map.of();
        switch (fault) {
            case SWITCHOVER -> failover.submit(cluster.name(), new Request.Switchover(null));
            case CRASH -> fleet.host(old).kill(FaultTarget.POSTMASTER);
            case HOST_LOSS -> hosts.network().powerOff(hosts.host(old));
            case SCRIPTED_FAST -> scriptPhases = stopAndPromote(old, StopMode.FAST);
            case SCRIPTED_IMMEDIATE -> scriptPhases = stopAndPromote(old, StopMode.IMMEDIATE);
        }
        await(
                "a new primary after: " + fault.label(),
                Duration.ofMillis(10),
                () -> !writtenNode(observer).equals(old));
        NodePlan primary = writtenNode(observer);
        pgbench.restartOn(primary);
        long wholeMillis = 0;
        if (fault != LoadedFault.SCRIPTED_IMMEDIATE) {
            restoreStandbys(fault, old, primary);
            wholeMillis = millisSince(begin);
        }
        Deadline.in(PGBENCH_STARTUP).await(() -> false);
        Deadline.in(THROUGHPUT_TIMEOUT)
                .pollingEvery(Duration.ofSeconds(3))
                .await(() -> dip(primary, start).recoveredMillis() != null);
        Optional<Explanation> explanation = fault.baseline()
                .flatMap(_ -> failover.explanations(cluster.name()).stream()
                        .filter(found -> found.at().isAfter(start))
                        .findFirst());
        return new LoadedSample(
                observer.impact(wholeMillis),
                dip(primary, start),
                explanation.map(Explanation::phases).orElse(scriptPhases),
                explanation.map(Explanation::answers).orElse(List.of()));
    }

    /// A careful script: it connects in advance, shortens a clean shutdown with a checkpoint, and does not wait
    /// for the 100 ms polling of `pg_promote()`.
    private Map<String, Long> stopAndPromote(NodePlan old, StopMode mode) {
        NodePlan standby = database.standbysOf(old).getFirst();
        SandboxDataDirectory data = fleet.data(old);
        try (Connection connection =
                        new ServerClient(fleet.login(), TIMEOUT).connect(standby, Secrets.SUPERUSER, Secrets.APP);
                Statement statement = connection.createStatement()) {
            if (mode == StopMode.FAST) {
                database.execute(old, "CHECKPOINT");
            }
            long begin = System.nanoTime();
            data.stop(mode);
            long stopped = millisSince(begin);
            statement.execute("SELECT pg_promote(wait => false)");
            return Map.of("stopped", stopped);
        } catch (SQLException e) {
            throw new FleetException("Failed to promote " + standby.label() + ": " + e.getMessage(), e);
        }
    }

    private void restoreStandbys(LoadedFault fault, NodePlan old, NodePlan primary) {
        if (fault == LoadedFault.HOST_LOSS) {
            hosts.network().powerOn(hosts.host(old));
            fleet.host(old).start();
        } else if (fault == LoadedFault.SCRIPTED_FAST) {
            Path signal = fleet.folder().dataDirectory(old).resolve("standby.signal");
            ExternalCommand.run(TIMEOUT, List.of("touch", signal.toString()));
            fleet.own(signal);
            fleet.host(old).startServerManually();
            String conninfo = primary.conninfo(Secrets.SUPERUSER, "postgres") + " passfile="
                    + fleet.folder().passfile();
            database.standbysOf(primary)
                    .forEach(node -> database.execute(
                            node, "ALTER SYSTEM SET primary_conninfo = '" + conninfo + "'", "SELECT pg_reload_conf()"));
        }
        await(
                "every standby to stream",
                Duration.ofMillis(500),
                () -> fleet.servers()
                        .snapshot(primary)
                        .filter(server -> server.attached() == cluster.nodes().size() - 1)
                        .isPresent());
    }

    private ThroughputDip dip(NodePlan primary, Instant fault) {
        String sql = "SELECT (date_part('epoch', mtime) * 1000)::bigint FROM pgbench_history WHERE mtime >= '"
                + fault.minus(WARM_UP) + "' ORDER BY 1";
        return ThroughputDip.of(database.query(primary, sql).stream()
                .map(time -> Long.parseLong(time) - fault.toEpochMilli())
                .toList());
    }

    private NodePlan writtenNode(ClientObserver observer) {
        return fleet.plan()
                .node(cluster.name() + "/" + observer.writer().log().getLast().node());
    }

    private static void await(String what, Duration interval, BooleanSupplier condition) {
        if (!Deadline.in(TIMEOUT).pollingEvery(interval).await(condition)) {
            throw new FleetException("Timed out after " + TIMEOUT.toSeconds() + " s waiting for " + what);
        }
    }

    private static long millisSince(long begin) {
        return (System.nanoTime() - begin) / 1_000_000;
    }
}
