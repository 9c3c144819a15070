package io.pgbaton.cli.request;

import io.pgbaton.cli.output.Amounts;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.request.RequestStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Prints each step of a request once, with its timestamp and elapsed time, and shows the progress of a clone.
final class StepPrinter {

    private final Session session;
    private final boolean silent;
    private final CloneProgressBar bar;
    private int shown;

    StepPrinter(Session session, boolean silent) {
        this.session = session;
        this.silent = silent;
        this.bar = new CloneProgressBar(session, silent);
    }

    void show(RequestStatus status) {
        List<RequestStatus.Step> steps = status.steps();
        if (shown < steps.size() || status.copying() == null) {
            bar.clear();
        }
        // A restarted service may report fewer steps than were already printed.
        while (shown < steps.size()) {
            RequestStatus.Step step = steps.get(shown);
            shown++;
            if (!silent) {
                session.result(line(step, steps.getFirst().at()));
            }
        }
        bar.show(status.copying());
    }

    /// Removes the progress bar after the last step.
    void end() {
        bar.clear();
    }

    private String line(RequestStatus.Step step, Instant first) {
        String after = "+"
                + Amounts.millis(Math.max(0, Duration.between(first, step.at()).toMillis()));
        return session.screen().times().clockMillis(step.at()) + " ".repeat(Math.max(1, 9 - after.length())) + after
                + "  " + step.text();
    }
}
