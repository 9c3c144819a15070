package io.pgbaton.cli.daemon;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.output.Amounts;
import io.pgbaton.cli.session.NumberRange;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.WaitSeconds;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Options shared by `daemon start` and `daemon stop`.
final class DaemonOptions {

    @Option(names = "--dry-run", description = "Check the prerequisites and print the command without running it")
    private boolean dryRun;

    @Option(
            names = {"-w", "--wait"},
            paramLabel = "SECONDS",
            arity = "0..1",
            fallbackValue = WaitSeconds.USE_DEFAULT,
            converter = WaitSeconds.class,
            description = "Maximum time to wait (default: 15 to start, 150 to stop)")
    private @Nullable Integer waitSeconds;

    @Option(
            names = {"-W", "--no-wait"},
            description = "Return as soon as the service manager's command exits")
    private boolean noWait;

    @Option(names = "--json", description = "Print the result as JSON")
    private boolean json;

    record Result(String agent, String command, boolean dryRun, long millis) {}

    boolean isDryRun() {
        return dryRun;
    }

    boolean shouldWait() {
        return !noWait;
    }

    Duration timeout(Duration defaultTimeout) {
        if (waitSeconds == null || waitSeconds < 0) {
            return defaultTimeout;
        }
        if (noWait) {
            throw CommandFailed.badConfig("--wait " + waitSeconds + " and --no-wait cannot be used together");
        }
        return Duration.ofSeconds(NumberRange.within("--wait", waitSeconds, 1, Integer.MAX_VALUE));
    }

    /// Prints the result. `agent` is the agent's resulting state.
    void printResult(Session session, String agent, AgentService service, String command, Duration elapsed) {
        if (json) {
            session.printJson(new Result(agent, command, dryRun, elapsed.toMillis()));
        } else if (dryRun) {
            session.print("would run: " + command);
            session.print("dry run: nothing was changed");
        } else {
            session.print("done in " + Amounts.millis(elapsed.toMillis()) + ": " + service.name() + " is " + agent);
        }
    }
}
