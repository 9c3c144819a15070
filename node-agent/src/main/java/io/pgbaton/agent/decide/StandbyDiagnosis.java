package io.pgbaton.agent.decide;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;

/// The result of comparing a standby with its upstream.
public sealed interface StandbyDiagnosis {

    /// Returns a stable key for the problem, which identifies the repairs already attempted for it.
    String cause();

    /// The local WAL is part of the upstream's history, so the standby can follow.
    record Compatible() implements StandbyDiagnosis {
        @Override
        public String cause() {
            return "";
        }
    }

    /// The local WAL has records that the upstream's history lacks. `controlFileTimeline` is the timeline that
    /// `pg_rewind` would assume. Before PostgreSQL 16, the control file shows a promotion only after the next
    /// checkpoint.
    record Diverged(TimelineHistory.Divergence divergence, Timeline controlFileTimeline) implements StandbyDiagnosis {
        @Override
        public String cause() {
            return "diverged on timeline " + divergence.timeline()
                    + divergence.fork().map(fork -> " at " + fork).orElse("");
        }

        boolean isVisibleToRewind() {
            return controlFileTimeline.equals(divergence.timeline());
        }
    }

    /// Neither following nor rewinding can help: the upstream has removed the WAL, a timeline ID conflicts, or the
    /// server does not start. `reason` is a clause for a message to operators.
    record Lost(String cause, String reason) implements StandbyDiagnosis {}

    /// The upstream has removed the next WAL, but the primary still has it.
    record OnlyOnPrimary(NodeId primary, String reason) implements StandbyDiagnosis {
        @Override
        public String cause() {
            return "";
        }
    }

    /// Only the archive read by `restore_command` may still have the next WAL. It has not delivered for
    /// `waitedMillis`, but it may just be slow or unavailable.
    record InArchive(Lost lost, long waitedMillis) implements StandbyDiagnosis {
        @Override
        public String cause() {
            return lost.cause();
        }
    }

    /// The diagnosis must wait for an operation that is still running.
    record Inconclusive(String reason) implements StandbyDiagnosis {
        @Override
        public String cause() {
            return "";
        }
    }
}
