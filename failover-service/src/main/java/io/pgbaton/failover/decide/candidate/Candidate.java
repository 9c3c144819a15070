package io.pgbaton.failover.decide.candidate;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.NodeProfile;

/// A node that promised the election's term, with its final WAL position. `refused` is true if its
/// `failover_validation_command` rejected it, in which case it is not promoted automatically.
public record Candidate(NodeId node, NodeProfile profile, FreezeAnswer.Position position, boolean refused) {

    public Candidate(NodeId node, NodeProfile profile, FreezeAnswer.Position position) {
        this(node, profile, position, false);
    }

    public Lsn furthest() {
        return position.furthest();
    }

    public String name() {
        return profile.name();
    }
}
