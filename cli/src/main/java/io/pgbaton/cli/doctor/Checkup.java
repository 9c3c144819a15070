package io.pgbaton.cli.doctor;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.credentials.CredentialsException;
import java.util.Locale;
import java.util.function.Supplier;

/// The result of one check. `fix` is empty if it passed.
record Checkup(Grade grade, String subject, String text, String fix) {

    enum Grade {
        OK,
        SKIPPED,
        /// Printed as a warning, but never changes the exit status.
        ADVICE,
        WARNING,
        PROBLEM
    }

    static Checkup ok(String subject, String text) {
        return new Checkup(Grade.OK, subject, text, "");
    }

    static Checkup problem(String subject, String text, String fix) {
        return new Checkup(Grade.PROBLEM, subject, text, fix);
    }

    /// Runs a check that returns what it has confirmed, or throws.
    static Checkup of(String subject, String fix, Supplier<String> check) {
        try {
            return ok(subject, check.get());
        } catch (CommandFailed | CredentialsException e) {
            return problem(subject, String.valueOf(e.getMessage()), fix);
        }
    }

    String line() {
        return String.format(
                        Locale.ROOT,
                        "%-7s %s",
                        grade == Grade.ADVICE ? Grade.WARNING : grade,
                        PrintableText.of(subject + ": " + text))
                + (fix.isEmpty() ? "" : "\n        Fix: " + PrintableText.of(fix));
    }
}
