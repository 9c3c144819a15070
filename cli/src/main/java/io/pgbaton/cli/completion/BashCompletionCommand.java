package io.pgbaton.cli.completion;

import io.pgbaton.cli.session.Session;
import java.util.function.Supplier;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// `pgbaton completion bash`: prints a bash completion script.
@Command(
        name = "bash",
        description = "Prints a bash completion script for pgbaton.",
        footer = {"", "Example:", "  pgbaton completion bash > /etc/bash_completion.d/pgbaton"})
public final class BashCompletionCommand extends Completion {

    public BashCompletionCommand(Session session, Supplier<CommandLine> grammar) {
        super(session, grammar);
    }

    @Override
    String script(CommandLine whole) {
        return AutoComplete.bash("pgbaton", whole);
    }
}
