package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.decide.RepairAttempts;
import io.pgbaton.agent.decide.RepairPolicy;
import io.pgbaton.agent.decide.StandbyDiagnosis;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.state.RepairAttemptsFile;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records the attempts to rejoin this node. They are persisted, so that a restarted agent continues where it left
/// off. A base backup is counted as soon as it has copied data, whatever its result.
final class RejoinAttempts {

    private static final Logger LOG = LoggerFactory.getLogger(RejoinAttempts.class);
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final RepairAttemptsFile file;
    private final Supplier<Term> currentTerm;
    private RepairAttemptsFile.Entry stored;
    private long lastAt;
    private String requestId = "";
    private boolean backoffSkipped;
    private boolean stopReported;
    private String failure = "";

    /// `currentTerm` supplies the view's term. A new term resets the backoff, because a new primary may have what
    /// the previous one lacked.
    RejoinAttempts(Path stateDirectory, Supplier<Term> currentTerm) {
        this.file = new RepairAttemptsFile(stateDirectory);
        this.currentTerm = currentTerm;
        this.stored = file.read();
        // If the clock was set back, the backoff starts again but does not get longer.
        long ago = stored.last()
                .map(last -> Math.max(0, System.currentTimeMillis() - last.atMillis()))
                .orElse(0L);
        this.lastAt = System.nanoTime() - ago * NANOS_PER_MILLI;
    }

    synchronized RepairAttempts tried() {
        return stored.tried();
    }

    /// Called when the server is streaming.
    synchronized void succeeded() {
        failure = "";
        store(RepairAttemptsFile.Entry.NOTHING);
    }

    /// Skips the backoff between two base backups for an operator's request. A request that was already handled
    /// before the last base backup does not skip it, even after an agent restart.
    synchronized void requested(RequestId request) {
        requestId = request.toString();
        backoffSkipped =
                stored.last().filter(last -> last.request().equals(requestId)).isEmpty();
    }

    synchronized void rewinding(StandbyDiagnosis diagnosis) {
        store(new RepairAttemptsFile.Entry(stored.tried().withRewind(diagnosis), stored.last()));
    }

    /// The rewind changed nothing, so it does not count.
    synchronized void rewindPostponed() {
        store(new RepairAttemptsFile.Entry(new RepairAttempts("", stored.tried().clones()), stored.last()));
    }

    /// Called when the first bytes have been copied.
    synchronized void cloning() {
        recordClone(stored.tried().withFailedClone());
    }

    /// Called when a clone is complete and in place.
    synchronized void cloned(RepairAttempts before) {
        failure = "";
        recordClone(before.withClone());
    }

    /// `reason` is reported during the backoff. A clone that copied nothing is not counted.
    synchronized void cloneFailed(boolean started, String reason) {
        failure = reason;
        if (started) {
            recordClone(stored.tried());
        }
    }

    private void recordClone(RepairAttempts now) {
        lastAt = System.nanoTime();
        backoffSkipped = false;
        stopReported = false;
        store(new RepairAttemptsFile.Entry(
                now,
                Optional.of(
                        new RepairAttemptsFile.LastClone(currentTerm.get(), System.currentTimeMillis(), requestId))));
    }

    /// Returns `Long.MAX_VALUE` if no backoff applies.
    synchronized long millisSinceClone() {
        boolean backoffApplies = !backoffSkipped
                && stored.last()
                        .filter(last -> last.under().equals(currentTerm.get()))
                        .isPresent();
        return backoffApplies ? (System.nanoTime() - lastAt) / NANOS_PER_MILLI : Long.MAX_VALUE;
    }

    synchronized boolean isStopped() {
        return RepairPolicy.isStopped(stored.tried(), millisSinceClone());
    }

    /// Returns true once each time that cloning stops.
    synchronized boolean isNewlyStopped() {
        boolean isNew = isStopped() && !stopReported;
        stopReported |= isNew;
        return isNew;
    }

    /// Returns the last clone failure as a clause to append to a message, or an empty string if there is none.
    synchronized String lastFailure() {
        return failure.isEmpty() ? "" : " (last failure: " + failure + ")";
    }

    private void store(RepairAttemptsFile.Entry now) {
        if (!now.equals(stored)) {
            try {
                file.write(now);
            } catch (IOException e) {
                LOG.warn("Failed to save the record of rejoin attempts: {}", ServerContext.oneLine(e));
            }
            stored = now;
        }
    }
}
