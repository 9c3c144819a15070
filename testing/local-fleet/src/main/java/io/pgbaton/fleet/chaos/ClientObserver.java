package io.pgbaton.fleet.chaos;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.client.AcknowledgedRow;
import io.pgbaton.fleet.client.ProbeWrite;
import io.pgbaton.fleet.client.ServerProbe;
import io.pgbaton.fleet.client.SurvivingRows;
import io.pgbaton.fleet.client.WritablePeriods;
import io.pgbaton.fleet.client.WriteClient;
import io.pgbaton.fleet.client.WriteGap;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.run.Fleet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Observes a cluster from the client side, with one continuous writer and one write probe on each server's host.
public final class ClientObserver implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private final Fleet fleet;
    private final ClusterPlan cluster;
    private final WriteClient writer;
    private final List<ServerProbe> probes = new ArrayList<>();
    private long startNanos;

    private ClientObserver(Fleet fleet, ClusterPlan cluster, WriteClient writer) {
        this.fleet = fleet;
        this.cluster = cluster;
        this.writer = writer;
    }

    /// Starts the probes and a writer of about `perSecond` rows per second, and returns when writes succeed.
    public static ClientObserver start(HostFleet hosts, ClusterPlan cluster, Duration connectTimeout, int perSecond) {
        Fleet fleet = hosts.fleet();
        ServerClient servers = fleet.servers();
        ServerProbe.prepare(servers.requirePrimary(cluster), servers);
        ClientObserver observer = new ClientObserver(
                fleet,
                cluster,
                WriteClient.start(
                        cluster, new ServerClient(fleet.login(), connectTimeout), perSecond, hosts::clientThread));
        cluster.nodes()
                .forEach(node -> observer.probes.add(
                        ServerProbe.start(node, servers, work -> hosts.threadOn(node.label(), work))));
        if (!Deadline.in(START_TIMEOUT)
                .await(() -> observer.writer.acknowledged() > 50
                        && observer.probeWrites().size() > 2)) {
            observer.close();
            throw new FleetException("The client cannot write");
        }
        observer.startNanos = System.nanoTime();
        return observer;
    }

    public WriteClient writer() {
        return writer;
    }

    /// The longest time between two acknowledged writes so far.
    public long longestGapMillis() {
        return WriteGap.longest(writer.log(), startNanos, System.nanoTime())
                .map(WriteGap::millis)
                .orElse(0L);
    }

    /// Stops the clients and returns what they observed. `backMillis` is the cluster's recovery time.
    public ClientImpact impact(long backMillis) {
        close();
        List<AcknowledgedRow> log = writer.log();
        WritablePeriods periods = WritablePeriods.of(probeWrites());
        long gapMillis = longestGapMillis();
        return new ClientImpact(
                gapMillis,
                periods.conflicts() + contradictions(log, periods),
                log.size(),
                lost(log),
                periods.handovers(),
                backMillis,
                writesPerSecond(log, gapMillis),
                periods.toString());
    }

    @Override
    public void close() {
        writer.close();
        probes.forEach(ServerProbe::close);
    }

    private static long writesPerSecond(List<AcknowledgedRow> log, long gapMillis) {
        if (log.isEmpty()) {
            return 0;
        }
        long millis = (log.getLast().atNanos() - log.getFirst().atNanos()) / 1_000_000 - gapMillis;
        return log.size() * 1000L / Math.max(1, millis);
    }

    private long lost(List<AcknowledgedRow> log) {
        ServerClient servers = fleet.servers();
        return servers.primaryOf(cluster)
                .map(primary ->
                        (long) SurvivingRows.on(primary, servers).lost(log).size())
                .orElse(0L);
    }

    private static long contradictions(List<AcknowledgedRow> log, WritablePeriods periods) {
        return log.stream()
                .filter(row -> periods.contradicts(row.node(), row.sentNanos(), row.atNanos()))
                .count();
    }

    private List<ProbeWrite> probeWrites() {
        return probes.stream().flatMap(probe -> probe.writes().stream()).toList();
    }
}
