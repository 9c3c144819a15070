package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.kafka.SignatureFilter;
import io.pgbaton.simulation.kafka.SimulatedTopic;
import io.pgbaton.simulation.postgres.DataFiles;
import io.pgbaton.simulation.postgres.SimulatedPostgres;
import java.time.Duration;
import java.util.List;

/// An operator who runs one lifecycle procedure at a time, concurrently with the faults, and repeats refused
/// requests. It confirms that unreachable nodes are stopped only while it keeps their hosts powered off.
public final class Operator {

    private static final long POLL = 250_000_000L;
    /// Replacing a data directory takes longer than the last heartbeat from before it stays current.
    private static final long REPLACEMENT = 4_000_000_000L;

    private static final Duration PROCEDURE_TIMEOUT = Duration.ofMinutes(4);

    /// After this many refusals the operator powers the other hosts off, and after twice as many it removes the
    /// cluster instead of registering it again.
    private static final int MAX_REFUSALS = 2;

    private final SimulatedCluster cluster;
    private final DataDirectories directories;
    private final SignatureFilter signatures;
    private boolean busy;
    private boolean confirms;
    private int refusals;
    private int eventsRead;

    private enum Procedure {
        RESTART,
        POINT_IN_TIME_RECOVERY,
        UPGRADE,
        REMOVAL
    }

    public Operator(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.directories = new DataDirectories(cluster);
        this.signatures = cluster.kafka().signatureFilter(cluster.kafka().events());
    }

    /// Starts a random procedure, unless one is running or its registration is not readable yet.
    public void startOne() {
        if (busy || cluster.view().primary().isEmpty()) {
            return;
        }
        Procedure procedure = cluster.chance().of(List.of(Procedure.values()));
        cluster.trace("operator starts " + procedure);
        if (procedure == Procedure.RESTART) {
            cluster.submit(new Request.ServeNode(cluster.primary(), ServiceAction.RESTART));
            return;
        }
        SimulatedHost host = cluster.chance().of(List.copyOf(cluster.hosts()));
        busy = true;
        confirms = cluster.chance().percent(50);
        refusals = 0;
        pause(procedure == Procedure.REMOVAL ? () -> remove(host) : () -> reregister(host, procedure));
    }

    /// Waits for the running procedure, and then has the nodes of an earlier database system cloned.
    public void finish() {
        cluster.runUntil(_ -> !busy, PROCEDURE_TIMEOUT);
        cluster.hosts().forEach(SimulatedHost::release);
        discardOtherSystems();
    }

    private void pause(Runnable next) {
        submit(new Request.Pause("maintenance", null), next, () -> pause(next));
    }

    private void reregister(SimulatedHost host, Procedure procedure) {
        DataFiles files = host.server().files();
        if (procedure == Procedure.UPGRADE && isOfCluster(host)) {
            directories.upgrade(host);
        } else if (procedure == Procedure.POINT_IN_TIME_RECOVERY && files.target == null) {
            directories.restore(host);
        } else {
            requestReregistration(host, procedure);
            return;
        }
        cluster.scheduler().after(REPLACEMENT, () -> requestReregistration(host, procedure));
    }

    private void requestReregistration(SimulatedHost host, Procedure procedure) {
        if (refusals >= 2 * MAX_REFUSALS) {
            remove(host);
            return;
        }
        stop(cluster.hosts().stream().filter(other -> other != host).toList());
        submit(new Request.ReregisterPrimary(host.node(), confirms), this::resume, () -> reregister(host, procedure));
    }

    private void remove(SimulatedHost host) {
        stop(List.copyOf(cluster.hosts()));
        submit(new Request.RemoveCluster(confirms), () -> register(host), () -> remove(host));
    }

    private void register(SimulatedHost host) {
        host.release();
        if (host.server().files().isRebuildIncomplete || host.server().files().lacksWal()) {
            directories.restore(host);
        }
        cluster.scheduler()
                .after(
                        REPLACEMENT,
                        () -> submit(new Request.RegisterPrimary(host.node()), this::resume, () -> register(host)));
    }

    private void stop(List<SimulatedHost> hosts) {
        confirms |= refusals >= MAX_REFUSALS;
        if (confirms) {
            hosts.forEach(SimulatedHost::keepOff);
        } else {
            hosts.stream()
                    .map(SimulatedHost::server)
                    .filter(SimulatedPostgres::isWritable)
                    .forEach(SimulatedPostgres::kill);
        }
    }

    private void resume() {
        cluster.hosts().stream().filter(host -> !couldResumeUnaware(host)).forEach(SimulatedHost::release);
        if (cluster.view().policy().paused().isPresent()) {
            submit(new Request.Resume(), this::resume, this::resume);
        } else {
            discardOtherSystems();
            busy = false;
        }
    }

    /// Whether `host` is a former primary whose stored view has no server that knows of the registration. It cannot
    /// distinguish its boot from one during a Kafka outage, so the operator starts it only when Kafka is reachable
    /// (rule C2).
    private boolean couldResumeUnaware(SimulatedHost host) {
        ClusterView stored = host.disk().view;
        return stored != null
                && stored.isPrimary(host.node())
                && cluster.view().primary().flatMap(stored::member).isEmpty();
    }

    private void discardOtherSystems() {
        cluster.hosts().stream().filter(this::isObsolete).forEach(directories::discard);
    }

    /// The agent holds an abandoned restore at its target until the operator replaces it.
    private boolean isObsolete(SimulatedHost host) {
        ClusterView view = cluster.view();
        boolean restored = host.server().files().target != null;
        boolean abandoned = restored && view.reign().systemId() != null && !view.isPrimary(host.node());
        return abandoned || !isOfCluster(host);
    }

    private boolean isOfCluster(SimulatedHost host) {
        SystemId registered = cluster.view().reign().systemId();
        return registered == null || registered.equals(host.server().files().system);
    }

    private void submit(Request.Wish wish, Runnable accepted, Runnable refused) {
        cluster.trace("operator requests " + wish);
        await(cluster.submit(wish), accepted, refused);
    }

    private void await(RequestId request, Runnable accepted, Runnable refused) {
        SimulatedTopic.Batch<ClusterEvent> events = cluster.kafka().events().from(eventsRead, Integer.MAX_VALUE);
        eventsRead = events.next();
        List<ClusterEvent> responses = signatures.of(events).stream()
                .filter(event -> request.equals(event.subject().request()))
                .toList();
        if (responses.isEmpty()) {
            cluster.scheduler().after(POLL, () -> await(request, accepted, refused));
            return;
        }
        cluster.trace("operator reads " + responses.getFirst().outcome().details());
        if (responses.getFirst().outcome().successful()) {
            awaitReadable(cluster.kafka().decisions().size(), accepted);
        } else {
            refusals++;
            cluster.scheduler().after(POLL, refused);
        }
    }

    /// An open transaction can hide the accepted view, which the next step reads.
    private void awaitReadable(int offset, Runnable next) {
        if (cluster.kafka().decisions().end() >= offset) {
            next.run();
        } else {
            cluster.scheduler().after(POLL, () -> awaitReadable(offset, next));
        }
    }
}
