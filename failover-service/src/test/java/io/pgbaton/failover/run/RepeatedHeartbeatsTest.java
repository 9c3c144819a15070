package io.pgbaton.failover.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.ArchiveBacklog;
import io.pgbaton.contracts.report.Copying;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.failover.decide.state.ClusterState;
import io.pgbaton.failover.decide.state.FailoverEvent;
import io.pgbaton.failover.evidence.ClusterEvidence;
import io.pgbaton.failover.evidence.LastHeartbeat;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RepeatedHeartbeatsTest {

    private static final ClusterId ORDERS = new ClusterId("orders");

    @Test
    void givesTheSameEvidenceAsApplyingEveryHeartbeat() {
        Random random = new Random(31);
        MonotonicTime now = new MonotonicTime(0);
        ClusterState expected = ClusterState.unknown(ORDERS, now);
        ClusterState actual = expected;
        RepeatedHeartbeats repeated = new RepeatedHeartbeats();
        int absorbed = 0;
        for (int step = 0; step < 20_000; step++) {
            now = now.plus(Duration.ofMillis(random.nextInt(random.nextInt(50) == 0 ? 4_000 : 200)));
            Heartbeat heartbeat = heartbeat(random, step - random.nextInt(3));
            FailoverEvent event = new FailoverEvent.ReportRead(heartbeat);
            expected = expected.after(event, now);
            if (repeated.absorb(heartbeat, now)) {
                absorbed++;
            } else {
                actual = repeated.drainInto(actual).after(event, now);
                repeated.track(actual.evidence().of(heartbeat.node()), heartbeat, now);
            }
            assertThat(facts(repeated.applyTo(actual), now)).as("step %d", step).isEqualTo(facts(expected, now));
        }
        assertThat(absorbed).isGreaterThan(5_000);
    }

    private static List<Object> facts(ClusterState state, MonotonicTime now) {
        ClusterEvidence evidence = state.evidence();
        List<Object> facts = new ArrayList<>(List.of(evidence.renewal(), evidence.trafficUntil()));
        for (NodeEvidence node : evidence.nodes()) {
            LastHeartbeat last = node.lastHeartbeat().orElseThrow();
            facts.add(List.of(
                    last.heartbeat(), last.at(), last.since(), evidence.lastWal(node.node()), node.isDuplicate(now)));
        }
        return facts;
    }

    /// About one heartbeat in ten deviates, in one field.
    private static Heartbeat heartbeat(Random random, long sequence) {
        int odd = random.nextInt(200);
        return new Heartbeat(
                ORDERS,
                new NodeId(1 + random.nextInt(4)),
                new Heartbeat.Beat(odd == 0 ? "other" : "boot", sequence, odd == 1 ? 1_000 : 500),
                new Heartbeat.Standing(
                        new Term(odd == 2 ? 2 : 1),
                        new Term(odd == 3 ? 2 : 1),
                        new Term(odd == 4 ? 1 : 0),
                        odd == 5 ? 5 : 4),
                new Heartbeat.Server(
                        odd == 6 ? ServerState.HUNG : ServerState.RUNNING,
                        odd == 7 ? Role.PRIMARY : Role.STANDBY,
                        new SystemId(odd == 8 ? "8" : "7"),
                        odd == 9
                                ? null
                                : new Heartbeat.Wal(
                                        new Timeline(odd == 10 ? 2 : 1),
                                        lsn(random),
                                        lsn(random),
                                        lsn(random),
                                        lsn(random),
                                        odd == 11 ? new ArchiveBacklog(new Lsn(1), null) : null),
                        odd == 12
                                ? null
                                : new Heartbeat.Replication(
                                        new NodeId(odd == 13 ? 2 : 1),
                                        odd == 14 ? null : "streaming",
                                        random.nextLong(),
                                        random.nextLong(),
                                        odd == 15 ? List.of("n5:streaming") : List.of(),
                                        odd == 16 ? "a lock" : null),
                        odd == 17 ? new Copying(1, 2, 3) : null,
                        odd == 18 ? Long.valueOf(1_500) : null),
                odd == 19 ? new Heartbeat.Sight(new NodeId(1), 5L) : null);
    }

    private static @Nullable Lsn lsn(Random random) {
        return random.nextInt(5) == 0 ? null : new Lsn(random.nextLong());
    }
}
