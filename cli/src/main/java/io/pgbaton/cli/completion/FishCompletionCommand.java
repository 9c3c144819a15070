package io.pgbaton.cli.completion;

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

    public FishCompletionCommand(Session session, Supplier<CommandLine> grammar) {
        super(session, grammar);
    }

    @Override
    String script(CommandLine whole) {
        return FishScript.of(whole);
    }
}
