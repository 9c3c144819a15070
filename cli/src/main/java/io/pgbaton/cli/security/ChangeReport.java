package io.pgbaton.cli.security;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import java.util.ArrayList;
import java.util.List;

/// Applies the changes of a command and reports each on one line. In a dry run it only reports them.
public final class ChangeReport {

    private final Session session;
    private final ChangeOptions options;
    private final List<String> done = new ArrayList<>();
    private final List<String> next = new ArrayList<>();

    /// The result for `--json`: the changes that were or would be made, and the remaining manual steps.
    record Result(List<String> done, List<String> next, boolean dryRun) {}

    public ChangeReport(Session session, ChangeOptions options) {
        this.session = session;
        this.options = options;
    }

    /// Runs `action`, unless this is a dry run, and reports `description`.
    public void apply(String description, Runnable action) {
        if (!options.isDryRun()) {
            action.run();
        }
        done.add(description);
        if (!options.isJson()) {
            session.result((options.isDryRun() ? "would be done: " : "done: ") + description);
        }
    }

    /// Reports why no change was needed. The JSON output omits the reason.
    void skip(String reason) {
        if (!options.isJson()) {
            session.result(reason);
        }
    }

    /// Adds a manual step. Steps are printed in the order they were added.
    public void addNextStep(String step) {
        next.add(step);
    }

    public boolean isEmpty() {
        return done.isEmpty();
    }

    public ExitCode finish() {
        if (options.isJson()) {
            session.printJson(new Result(done, next, options.isDryRun()));
            return ExitCode.SUCCESS;
        }
        if (options.isDryRun()) {
            session.result("dry run: nothing was changed");
        }
        if (!next.isEmpty() && !session.isTerse()) {
            session.result("Next steps:");
            for (int number = 1; number <= next.size(); number++) {
                session.result("  " + number + ". " + next.get(number - 1));
            }
        }
        return ExitCode.SUCCESS;
    }
}
