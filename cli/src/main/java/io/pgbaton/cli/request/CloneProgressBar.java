package io.pgbaton.cli.request;

import io.pgbaton.cli.output.Amounts;
import io.pgbaton.cli.output.Terminal;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.report.Copying;
import org.jspecify.annotations.Nullable;

/// Shows the progress of a clone: a bar on a terminal, or otherwise one line for every 10%.
final class CloneProgressBar {

    private static final String ERASE_LINE = "\u001b[K";
    private static final int MAX_WIDTH = 40;

    private final Session session;
    private final boolean silent;
    private boolean drawn;
    private int lastDecile = -1;

    CloneProgressBar(Session session, boolean silent) {
        this.session = session;
        this.silent = silent;
    }

    void show(@Nullable Copying progress) {
        if (silent || progress == null) {
            return;
        }
        Terminal terminal = session.screen().terminal();
        if (terminal.isTerminal()) {
            session.draw("\r" + bar(progress, terminal) + ERASE_LINE);
            drawn = true;
        } else if (progress.percent() / 10 != lastDecile) {
            lastDecile = progress.percent() / 10;
            session.result("cloning: " + describe(progress));
        }
    }

    /// Erases the bar so that the next line can be printed.
    void clear() {
        if (drawn) {
            session.draw("\r" + ERASE_LINE);
            drawn = false;
        }
    }

    private static String bar(Copying progress, Terminal terminal) {
        String label = describe(progress);
        int width = Math.min(MAX_WIDTH, terminal.remainingWidth(label.length() + 4, MAX_WIDTH));
        int full = width * progress.percent() / 100;
        return "[" + "#".repeat(full) + ".".repeat(width - full) + "] " + label;
    }

    static String describe(Copying progress) {
        String rate = Amounts.bytes(progress.bytesPerSecond()) + "/s";
        String amount = Amounts.bytes(progress.copiedBytes()) + " of " + Amounts.bytes(progress.totalBytes());
        long left = progress.totalBytes() - progress.copiedBytes();
        String rest = progress.bytesPerSecond() > 0 && left > 0
                ? ", " + Amounts.millis(left * 1000 / progress.bytesPerSecond()) + " left"
                : "";
        return progress.percent() + " %, " + amount + ", " + rate + rest;
    }
}
