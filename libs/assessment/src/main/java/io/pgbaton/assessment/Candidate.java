package io.pgbaton.assessment;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeProfile;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A node that promised the election's term, with its final WAL position. `refused` is true if its
/// `failover_validation_command` rejected it, in which case it is not promoted automatically.
/// `reserve` is true if only an administrator's request makes it a candidate (rule P6). `defect` is why it is
/// unfit to be the primary (rule P7). `resumes` is true for a node that was the primary, to which neither priority 0
/// nor `failover=manual` applies.
public record Candidate(
        NodeId node,
        NodeProfile profile,
        FreezeAnswer.Position position,
        boolean refused,
        boolean reserve,
        @Nullable Defect defect,
        boolean resumes) {

    /// Orders the candidates by the end of their WAL.
    public static final Comparator<Candidate> BY_POSITION = Comparator.comparing(
                    (Candidate candidate) -> candidate.position().timeline())
            .thenComparing(Candidate::furthest);

    public Candidate(
            NodeId node,
            NodeProfile profile,
            FreezeAnswer.Position position,
            boolean refused,
            boolean reserve,
            @Nullable Defect defect) {
        this(node, profile, position, refused, reserve, defect, false);
    }

    public Candidate(NodeId node, NodeProfile profile, FreezeAnswer.Position position) {
        this(node, profile, position, false, false, null);
    }

    /// Predicts the position with which a running standby would respond to an election.
    public static Optional<FreezeAnswer.Position> positionIn(Heartbeat heartbeat) {
        Heartbeat.Wal wal = heartbeat.server().wal();
        Lsn replayed = wal == null ? null : wal.replayed();
        if (wal == null || replayed == null) {
            return Optional.empty();
        }
        Heartbeat.Replication replication = heartbeat.server().replication();
        return Optional.of(new FreezeAnswer.Position(
                wal.timeline(),
                Objects.requireNonNullElse(wal.flushed(), replayed),
                replayed,
                replication == null ? null : replication.replayBlockedBy()));
    }

    /// A fit candidate has at most warnings.
    public Defect.Impact impact() {
        return defect == null ? Defect.Impact.WARNING : defect.impact();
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
}
