package io.pgbaton.failover.evidence;

import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Makes a report share its unchanged parts with the previous one. The latest reports of all nodes survive
/// every garbage collection, so their new objects determine its pause.
final class ReportInterner {

    private ReportInterner() {}

    static Heartbeat intern(Heartbeat last, Heartbeat next) {
        Heartbeat.Beat beat = next.beat();
        Heartbeat.Server before = last.server();
        Heartbeat.Server server = next.server();
        return new Heartbeat(
                shared(last.cluster(), next.cluster()),
                shared(last.node(), next.node()),
                new Heartbeat.Beat(shared(last.beat().boot(), beat.boot()), beat.sequence(), beat.intervalMillis()),
                shared(last.standing(), next.standing()),
                new Heartbeat.Server(
                        server.state(),
                        server.role(),
                        sharedOrNull(before.systemId(), server.systemId()),
                        server.wal(),
                        sharedOrNull(before.replication(), server.replication()),
                        server.copying(),
                        server.unansweredMillis()),
                next.sight());
    }

    static NodeDescribed intern(NodeDescribed last, NodeDescribed next) {
        return new NodeDescribed(
                shared(last.cluster(), next.cluster()),
                next.node(),
                shared(last.boot(), next.boot()),
                shared(last.profile(), next.profile()),
                next.readiness(),
                next.pooler(),
                next.condition(),
                next.clock());
    }

    private static <T> T shared(T last, T next) {
        return last.equals(next) ? last : next;
    }

    private static <T> @Nullable T sharedOrNull(@Nullable T last, @Nullable T next) {
        return Objects.equals(last, next) ? last : next;
    }
}
