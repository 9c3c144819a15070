package io.pgbaton.cli.help;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine;

/// Base class of the `pgbaton completion SHELL` commands.
abstract class Completion implements Verb {

    private final Session session;
    private final Supplier<CommandLine> commandTree;

    /// The supplier builds the full command tree.
    Completion(Session session, Supplier<CommandLine> commandTree) {
        this.session = session;
        this.commandTree = commandTree;
    }

    abstract String script(CommandLine root);

    @Override
    public List<ExitCode> exitCodes() {
        return List.of();
    }

    @Override
    public ExitCode call() {
        session.screen().out().println(script(commandTree.get()));
        return ExitCode.SUCCESS;
    }
}
