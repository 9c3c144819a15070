package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.decide.RejoinRecord;
import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.postgres.wal.DiscardedWal;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Measures and preserves the WAL that a rewind or clone is about to discard (rule R2).
final class DiscardReport {

    private static final Logger LOG = LoggerFactory.getLogger(DiscardReport.class);

    private final DiscardedWal discardedWal;

    DiscardReport(ServerContext server) {
        PostgresPrograms programs =
                PostgresPrograms.of(server.config().server().binaries(), server.directory(), Map.of());
        this.discardedWal = new DiscardedWal(
                programs, server.directory(), server.state().path().resolve("discarded"));
    }

    /// A failure leaves facts unknown; it does not block the rejoin. Without a fork point, the amount is unknown.
    RejoinRecord.Discard of(TimelineHistory.Divergence divergence) {
        Map<String, String> data = new LinkedHashMap<>();
        data.put("diverged_timeline", divergence.timeline().toString());
        divergence.fork().ifPresent(fork -> {
            data.put("discarded_bytes", Long.toString(divergence.bytes()));
            data.put("diverged_at", fork.toString());
            try {
                DiscardedWal.Discarded discarded =
                        discardedWal.preserve(divergence.timeline(), fork, divergence.bytes());
                data.put("discarded_to", discarded.to().toString());
                discarded
                        .transactions()
                        .ifPresent(commits -> data.put("discarded_transactions", Long.toString(commits)));
                discarded.kept().ifPresent(kept -> data.put("discarded_kept_in", kept.toString()));
            } catch (IOException | RuntimeException e) {
                LOG.warn("Failed to preserve the WAL that the rejoin discards: {}", ServerContext.oneLine(e));
            }
        });
        return new RejoinRecord.Discard(data);
    }
}
