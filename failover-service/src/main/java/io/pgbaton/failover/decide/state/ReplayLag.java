package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.util.Optional;

/// Judges a standby's replay lag before and during planned work, where lag costs time but no data.
public record ReplayLag(Situation situation, NodeId standby) {

    /// At 100 MB of WAL per second, the default `maximum-lag` is only a sixth of a second.
    private static final long BRIEF_LAG_MILLIS = 2_000;
    private static final int BRIEF_LAG_FACTOR = 16;

    public long bytes() {
        return replication().map(Heartbeat.Replication::lagBytes).orElse(0L);
    }

    /// A time lag of zero with missing bytes means that the standby has not received them, which is not brief.
    public boolean isAcceptable() {
        long limit = situation.rules().maximumLag();
        boolean brief = replication()
                .map(Heartbeat.Replication::lagMillis)
                .filter(millis -> millis > 0 && millis <= BRIEF_LAG_MILLIS)
                .isPresent();
        return bytes() <= limit || (brief && isReplaying() && bytes() / BRIEF_LAG_FACTOR <= limit);
    }

    /// Whether the standby streams, and its agent reports neither blocked replay nor a stall.
    public boolean isReplaying() {
        NodeEvidence node = situation.of(standby);
        return situation.isReporting(standby)
                && node.is(NodeCondition.STREAMING)
                && !node.trouble().equals(Optional.of(Reason.REPLICATION_STALLED))
                && replication().map(Heartbeat.Replication::replayBlockedBy).isEmpty();
    }

    private Optional<Heartbeat.Replication> replication() {
        return situation.of(standby).heartbeat().map(last -> last.server().replication());
    }
}
