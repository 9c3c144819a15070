package io.pgbaton.fleet.simulated;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.vitals.ServerVitals;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

/// Builds the records that a healthy primary, its two standbys and the failover service publish.
public record SimulatedCluster(ClusterId id) {

    static final int NODES = 3;

    private static final NodeId PRIMARY = new NodeId(1);
    private static final SystemId SYSTEM = new SystemId("7301234567890123456");
    private static final Term TERM = new Term(3);
    private static final long INTERVAL_MILLIS = 1_000;
    private static final String BOOT = "0f8fad5b-d9cb-469f-a165-70867728950e";
    private static final Map<String, String> SETTINGS = Map.of(
            "max_connections", "100",
            "max_wal_senders", "10",
            "max_replication_slots", "10",
            "wal_level", "replica",
            "wal_log_hints", "on",
            "full_page_writes", "on",
            "data_checksums", "on");

    static SimulatedCluster numbered(int number) {
        return new SimulatedCluster(new ClusterId("cluster-%05d".formatted(number)));
    }

    private static NodeProfile profile(int node) {
        return new NodeProfile(
                "n" + node,
                NodeProfile.Kind.SERVER,
                new NodeProfile.Election(100, "default", true),
                new NodeProfile.Address("host=10.0.0." + node + " port=5432 user=repmgr dbname=repmgr", ""),
                new NodeProfile.Software("0.1.0", 170_004));
    }

    ClusterView view() {
        List<ClusterView.Member> members = IntStream.rangeClosed(1, NODES)
                .mapToObj(node -> new ClusterView.Member(
                        new NodeId(node), profile(node), true, node == PRIMARY.value() ? null : PRIMARY))
                .toList();
        return new ClusterView(
                id, 7, new ClusterView.Reign(TERM, PRIMARY, SYSTEM, new Timeline(1)), new Phase.Steady(), members);
    }

    NodeDescribed description(int node, Instant clock) {
        return new NodeDescribed(id, new NodeId(node), BOOT, profile(node), readiness(), null, null, clock);
    }

    /// The readiness report of a healthy server.
    public static Readiness readiness() {
        ServerVitals vitals = new ServerVitals(
                List.of(new ServerVitals.Volume("data", 1L << 38, 1L << 40)),
                List.of(),
                null,
                new ServerVitals.Ages(10_000_000, 0),
                SETTINGS);
        return new Readiness(null, 0, 0, new Readiness.Spare(8, 8, 1L << 38), null, vitals);
    }

    /// Returns the heartbeat with the given sequence number. The WAL advances by 64 kB per heartbeat.
    Heartbeat heartbeat(int node, long sequence) {
        Lsn end = new Lsn(0x1000_0000L + sequence * 0x1_0000);
        boolean primary = node == PRIMARY.value();
        Heartbeat.Wal wal = primary
                ? new Heartbeat.Wal(new Timeline(1), end, end, null, null)
                : new Heartbeat.Wal(new Timeline(1), null, end, end, end);
        Heartbeat.Replication replication = primary
                ? new Heartbeat.Replication(null, null, null, null, List.of("n2:streaming", "n3:streaming"))
                : new Heartbeat.Replication(PRIMARY, "streaming", 0L, 0L, List.of());
        return new Heartbeat(
                id,
                new NodeId(node),
                new Heartbeat.Beat(BOOT, sequence, INTERVAL_MILLIS),
                new Heartbeat.Standing(TERM, TERM, Term.NONE, 7),
                new Heartbeat.Server(
                        ServerState.RUNNING, primary ? Role.PRIMARY : Role.STANDBY, SYSTEM, wal, replication));
    }

    ClusterEvent event(Instant at) {
        return new ClusterEvent(
                UUID.randomUUID().toString(),
                at,
                id,
                new ClusterEvent.Subject(EventKind.SERVER_UP.wireName(), new NodeId(2), TERM, null),
                new ClusterEvent.Outcome(true, EventKind.SERVER_UP.severity(), "The server of n2 is up", Map.of()));
    }
}
