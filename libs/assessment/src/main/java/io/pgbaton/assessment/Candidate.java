package io.pgbaton.assessment;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.NodeProfile;

/// A node that promised the election's term, with its final WAL position. `refused` is true if its
/// `failover_validation_command` rejected it, in which case it is not promoted automatically.
/// `reserve` is true if only an administrator's request makes it a candidate (rule P6).
public record Candidate(
        NodeId node, NodeProfile profile, FreezeAnswer.Position position, boolean refused, boolean reserve) {

    public Candidate(NodeId node, NodeProfile profile, FreezeAnswer.Position position) {
        this(node, profile, position, false, false);
    }

    public Lsn furthest() {
        return position.furthest();
    }

    public String name() {
        return profile.name();
    }

    public boolean isOnNewerTimelineThan(Candidate other) {
        return position.timeline().compareTo(other.position.timeline()) > 0;
    }

    /// Whether this node has a newer timeline than `other`, or over `margin` bytes more WAL on the same one.
    public boolean isAheadOf(Candidate other, long margin) {
        return isOnNewerTimelineThan(other)
                || (!other.isOnNewerTimelineThan(this) && furthest().bytesAheadOf(other.furthest()) > margin);
    }
}
