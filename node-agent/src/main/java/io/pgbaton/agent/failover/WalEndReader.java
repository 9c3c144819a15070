package io.pgbaton.agent.failover;

import io.pgbaton.agent.decide.WalEnd;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.health.StatusQuery;
import io.pgbaton.agent.health.WorkMeter;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.wal.WalRecords;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.WorkProgress;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads the end of a standby's WAL for an election or a promotion (rule F4a). An instance belongs to one connection,
/// and so to one run of the server, during which verified WAL stays valid.
final class WalEndReader {
    private FreezeAnswer.@Nullable Position verified;

    /// The WAL receiver must be stopped. `announce` publishes the progress before a scan that may take long.
    ///
    /// @throws IOException if the end is unknown
    FreezeAnswer.Position read(ServerContext server, StatusQuery query, Runnable announce)
            throws SQLException, IOException {
        ServerStatus status = query.run();
        while (status.role() == Role.STANDBY) {
            FreezeAnswer.Position end = endOf(server, status, announce);
            if (status.wal().received() != null) {
                return end;
            }
            // If replay has overtaken the scan, a restartpoint may have removed the segment at which the scan ended.
            // Each repetition requires progress of replay, so the loop ends with the recovery at the latest.
            status = query.run();
            if (ElectionResponder.position(status).replayed().compareTo(end.furthest()) <= 0) {
                return end;
            }
        }
        return ElectionResponder.position(status);
    }

    private FreezeAnswer.Position endOf(ServerContext server, ServerStatus status, Runnable announce)
            throws IOException {
        String blockedBy = status.receiver().replayBlockedBy();
        try {
            Lsn inFiles = scan(server, ElectionResponder.position(status), announce);
            verified = WalEnd.of(status.wal(), blockedBy, Optional.of(inFiles)).orElseThrow();
            return verified;
        } catch (IOException e) {
            return WalEnd.of(status.wal(), blockedBy, Optional.empty())
                    .orElseThrow(() -> new IOException("the end of the local WAL is unknown: " + e, e));
        }
    }

    private Lsn scan(ServerContext server, FreezeAnswer.Position reported, Runnable announce) throws IOException {
        DataDirectory data = server.directory();
        Timeline timeline = reported.timeline();
        Lsn from = verified != null && verified.timeline().equals(timeline)
                ? Lsn.furthest(verified.furthest(), reported.furthest())
                : reported.furthest();
        WalRecords.completeFirstSegment(data, timeline, from);
        long total = WalRecords.estimateEnd(data, timeline, from).bytesAheadOf(from);
        try (WorkMeter meter = server.observer().progress().begin(WorkProgress.Activity.WAL_SCAN)) {
            if (total > 0) {
                announce.run();
            }
            return WalRecords.end(data, timeline, from, at -> meter.advance(at.bytesAheadOf(from), total));
        }
    }
}
