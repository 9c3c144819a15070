package io.pgbaton.agent.fitness;

import io.pgbaton.contracts.report.Defect;

/// The warning for a check that could not run. Without it, the server would appear to have passed.
final class FailedCheck {

    private FailedCheck() {}

    static Defect of(String subject, String reason) {
        return Defect.of(
                "unknown",
                Defect.Impact.WARNING,
                "could not check its " + subject + " (" + reason + ")",
                "remove that cause");
    }
}
