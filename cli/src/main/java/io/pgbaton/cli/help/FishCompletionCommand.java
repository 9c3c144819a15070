package io.pgbaton.cli.help;

import io.pgbaton.cli.session.Session;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// `pgbaton completion fish`: prints a fish completion script.
@Command(
        name = "fish",
        description = "Prints a fish completion script for pgbaton.",
        footer = {"", "Example:", "  pgbaton completion fish > ~/.config/fish/completions/pgbaton.fish"})
public final class FishCompletionCommand extends Completion {

    public FishCompletionCommand(Session session, Supplier<CommandLine> commandTree) {
        super(session, commandTree);
    }

    @Override
    String script(CommandLine root) {
        return FishScript.of(root);
    }
}
