package io.pgbaton.cli.help;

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

    public BashCompletionCommand(Session session, Supplier<CommandLine> commandTree) {
        super(session, commandTree);
    }

    @Override
    String script(CommandLine root) {
        return AutoComplete.bash("pgbaton", root);
    }
}
