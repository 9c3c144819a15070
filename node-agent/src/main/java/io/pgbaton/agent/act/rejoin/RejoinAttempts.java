package io.pgbaton.agent.act.rejoin;

import io.pgbaton.agent.act.context.ServerContext;
import io.pgbaton.agent.disk.TriedRemediesFile;
import io.pgbaton.agent.remedy.StandbyDiagnosis;
import io.pgbaton.agent.remedy.TriedRemedies;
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
    private static final long MILLION = 1_000_000;

    private final TriedRemediesFile file;
    private final Supplier<Term> inForce;
    private TriedRemediesFile.Entry known;
    private long lastAt;
    private String asked = "";
    private boolean pauseIsOver;
    private String failure = "";

    /// `currentTerm` supplies the view's term. A new term resets the backoff, because a new primary may have what
    /// the previous one lacked.
    RejoinAttempts(Path stateDirectory, Supplier<Term> inForce) {
        this.file = new TriedRemediesFile(stateDirectory);
        this.inForce = inForce;
        this.known = file.read();
        // If the clock was set back, the backoff starts again but does not get longer.
        long ago = known.last()
                .map(last -> Math.max(0, System.currentTimeMillis() - last.atMillis()))
                .orElse(0L);
        this.lastAt = System.nanoTime() - ago * MILLION;
    }

    synchronized TriedRemedies tried() {
        return known.tried();
    }

    /// Called when the server is streaming.
    synchronized void arrived() {
        failure = "";
        remember(TriedRemediesFile.Entry.NOTHING);
    }

    /// Skips the backoff between two base backups for an operator's request. A request that was already handled
    /// before the last base backup does not skip it, even after an agent restart.
    synchronized void askedAnew(RequestId request) {
        asked = request.toString();
        pauseIsOver = known.last().filter(last -> last.request().equals(asked)).isEmpty();
    }

    synchronized void rewinding(StandbyDiagnosis finding) {
        remember(new TriedRemediesFile.Entry(known.tried().rewindOf(finding), known.last()));
    }

    /// Called when the first bytes have been copied.
    synchronized void cloning() {
        ended(known.tried().brokenClone());
    }

    /// Called when a clone is complete and in place.
    synchronized void cloned(TriedRemedies before) {
        failure = "";
        ended(before.anotherClone());
    }

    /// `reason` is reported during the backoff. A clone that copied nothing is not counted.
    synchronized void broken(boolean begun, String why) {
        failure = why;
        if (begun) {
            ended(known.tried());
        }
    }

    private void ended(TriedRemedies now) {
        lastAt = System.nanoTime();
        pauseIsOver = false;
        remember(new TriedRemediesFile.Entry(
                now, Optional.of(new TriedRemediesFile.LastClone(inForce.get(), System.currentTimeMillis(), asked))));
    }

    /// Returns `Long.MAX_VALUE` if no backoff applies.
    synchronized long millisSinceClone() {
        boolean counts = !pauseIsOver
                && known.last()
                        .filter(last -> last.under().equals(inForce.get()))
                        .isPresent();
        return counts ? (System.nanoTime() - lastAt) / MILLION : Long.MAX_VALUE;
    }

    /// Returns the last clone failure as a clause to append to a message, or an empty string if there is none.
    synchronized String lastFailure() {
        return failure.isEmpty() ? "" : " (last failure: " + failure + ")";
    }

    private void remember(TriedRemediesFile.Entry now) {
        if (!now.equals(known)) {
            try {
                file.write(now);
            } catch (IOException e) {
                LOG.warn("Failed to save the record of rejoin attempts: {}", ServerContext.oneLine(e));
            }
            known = now;
        }
    }
}
