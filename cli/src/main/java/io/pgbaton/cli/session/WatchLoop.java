package io.pgbaton.cli.session;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Refreshes output periodically: in place on a terminal, and appended otherwise. The first refresh must succeed.
/// If a later one fails, the error is shown above the last output and the loop continues.
public final class WatchLoop {

    /// Moves the cursor to the top left corner. The screen is not cleared first, to avoid flicker.
    private static final String CURSOR_HOME = "\u001b[H";

    private static final String ERASE_LINE = "\u001b[K";
    private static final String ERASE_BELOW = "\u001b[J";

    @Option(names = "--interval", paramLabel = "LENGTH", description = "Refresh interval, at least 1s (default: 2s)")
    private String interval = "2s";

    @Option(names = "--count", paramLabel = "N", description = "Exit after N refreshes (default: run until Ctrl-C)")
    private @Nullable Integer count;

    public ExitCode run(ProcessEnvironment.Screen screen, Consumer<PrintWriter> draw) {
        Duration pause = TimeSpan.parse("--interval", interval);
        if (count != null) {
            NumberRange.within("--count", count, 1, Integer.MAX_VALUE);
        }
        String last = frame(draw);
        for (long refresh = 1; ; refresh++) {
            show(screen, last);
            // The reader has closed the pipe, as `| head` does.
            if (screen.out().checkError()) {
                return ExitCode.SUCCESS;
            }
            if ((count != null && refresh >= count) || !sleep(pause)) {
                return ExitCode.SUCCESS;
            }
            last = next(draw, last);
        }
    }

    private static String next(Consumer<PrintWriter> draw, String last) {
        try {
            return frame(draw);
        } catch (CommandFailed e) {
            String below = last.startsWith("pgbaton: ") ? last.substring(last.indexOf('\n') + 1) : last;
            return "pgbaton: " + e.line() + "\n" + below;
        }
    }

    private static String frame(Consumer<PrintWriter> draw) {
        StringWriter text = new StringWriter();
        PrintWriter writer = new PrintWriter(text);
        draw.accept(writer);
        writer.flush();
        return text.toString();
    }

    private static void show(ProcessEnvironment.Screen screen, String frame) {
        if (screen.terminal().isTerminal()) {
            screen.out().print(CURSOR_HOME + frame.replace("\n", ERASE_LINE + "\n") + ERASE_BELOW);
        } else {
            screen.out().println(frame);
        }
        screen.out().flush();
    }

    private static boolean sleep(Duration pause) {
        try {
            Thread.sleep(pause);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
