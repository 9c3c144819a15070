package io.pgbaton.fleet.chaos;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.ask.Servers;
import io.pgbaton.fleet.client.AcknowledgedRow;
import io.pgbaton.fleet.client.ProbeWrite;
import io.pgbaton.fleet.client.ServerProbe;
import io.pgbaton.fleet.client.SurvivingRows;
import io.pgbaton.fleet.client.WritablePeriods;
import io.pgbaton.fleet.client.WriteGap;
import io.pgbaton.fleet.client.Writer;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.run.Fleet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Observes a cluster from the client side, with one continuous writer and one write probe on each server's host.
public final class ClientWatch implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Fleet fleet;
    private final ClusterPlan cluster;
    private final Writer writer;
    private final List<ServerProbe> probes = new ArrayList<>();
    private long beganNanos;

    /// Selects the hosts on which the client threads run.
    public interface Places {

        /// Returns a thread for the client that writes to the current primary.
        Thread client(Runnable work);

        /// A thread on the host of `node`.
        Thread beside(NodePlan node, Runnable work);
    }

    /// Runs all threads on the local host.
    public static final Places HERE = new Places() {
        @Override
        public Thread client(Runnable work) {
            return Thread.ofPlatform().daemon().name("client").unstarted(work);
        }

        @Override
        public Thread beside(NodePlan node, Runnable work) {
            return Thread.ofPlatform().daemon().name("probe of " + node.label()).unstarted(work);
        }
    };

    /// Runs the writer on the client host of `hosts`, and each probe on the host of its server.
    public static Places on(HostFleet hosts) {
        return new Places() {
            @Override
            public Thread client(Runnable work) {
                return hosts.client().namespace().thread("client", work);
            }

            @Override
            public Thread beside(NodePlan node, Runnable work) {
                return hosts.host(node).namespace().thread("probe of " + node.label(), work);
            }
        };
    }

    private ClientWatch(Fleet fleet, ClusterPlan cluster, Writer writer) {
        this.fleet = fleet;
        this.cluster = cluster;
        this.writer = writer;
    }

    /// Starts the writer and the probes, and returns when writes succeed.
    public static ClientWatch start(Fleet fleet, ClusterPlan cluster, Duration patience, Places places) {
        return start(fleet, cluster, patience, places, Writer.USUAL_RATE);
    }

    /// Starts them with a writer that inserts about `perSecond` rows per second.
    public static ClientWatch start(Fleet fleet, ClusterPlan cluster, Duration patience, Places places, int perSecond) {
        Servers servers = fleet.servers();
        ServerProbe.prepare(servers.requirePrimary(cluster), servers);
        ClientWatch watch = new ClientWatch(
                fleet, cluster, Writer.start(cluster, new Servers(fleet.login(), patience), perSecond, places::client));
        cluster.nodes()
                .forEach(node -> watch.probes.add(ServerProbe.start(node, servers, work -> places.beside(node, work))));
        if (!Deadline.in(PATIENCE)
                .await(() -> watch.writer.acknowledged() > 50 && watch.beats().size() > 2)) {
            watch.close();
            throw new FleetException("The client cannot write");
        }
        watch.beganNanos = System.nanoTime();
        return watch;
    }

    public Writer writer() {
        return writer;
    }

    /// The longest time between two acknowledged writes so far.
    public long longestGapMillis() {
        return WriteGap.longest(writer.log(), beganNanos, System.nanoTime())
                .map(WriteGap::millis)
                .orElse(0L);
    }

    /// Stops the clients and returns what they observed. `backMillis` is the cluster's recovery time.
    public ClientImpact impact(long backMillis) {
        close();
        List<AcknowledgedRow> log = writer.log();
        WritablePeriods periods = WritablePeriods.of(beats());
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
        Servers servers = fleet.servers();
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

    private List<ProbeWrite> beats() {
        return probes.stream().flatMap(probe -> probe.beats().stream()).toList();
    }
}
