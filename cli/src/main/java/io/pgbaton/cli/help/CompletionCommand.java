package io.pgbaton.cli.help;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import java.util.function.Supplier;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// `pgbaton completion SHELL`: prints a completion script.
public abstract class CompletionCommand implements Verb {

    private final Supplier<CommandLine> commandTree;

    /// The supplier builds the full command tree.
    private CompletionCommand(Supplier<CommandLine> commandTree) {
        this.commandTree = commandTree;
    }

    abstract String script(CommandLine root);

    @Override
    public ExitCode call(Session session) {
        session.print(script(commandTree.get()));
        return ExitCode.SUCCESS;
    }

    @Command(
            name = "bash",
            description = "Prints a bash completion script for pgbaton.",
            footer = {"", "Example:", "  pgbaton completion bash > /etc/bash_completion.d/pgbaton"})
    public static final class Bash extends CompletionCommand {

        public Bash(Supplier<CommandLine> commandTree) {
            super(commandTree);
        }

        @Override
        String script(CommandLine root) {
            return AutoComplete.bash("pgbaton", root);
        }
    }

    @Command(
            name = "zsh",
            description = "Prints a zsh completion script for pgbaton.",
            footer = {
                "",
                "Example:",
                "  pgbaton completion zsh > ~/.pgbaton-completion; echo '. ~/.pgbaton-completion' >> ~/.zshrc"
            })
    public static final class Zsh extends CompletionCommand {

        public Zsh(Supplier<CommandLine> commandTree) {
            super(commandTree);
        }

        @Override
        String script(CommandLine root) {
            // With bashcompinit, zsh can use the bash script.
            return "autoload -U +X compinit && compinit\nautoload -U +X bashcompinit && bashcompinit\n"
                    + AutoComplete.bash("pgbaton", root);
        }
    }

    @Command(
            name = "fish",
            description = "Prints a fish completion script for pgbaton.",
            footer = {"", "Example:", "  pgbaton completion fish > ~/.config/fish/completions/pgbaton.fish"})
    public static final class Fish extends CompletionCommand {

        public Fish(Supplier<CommandLine> commandTree) {
            super(commandTree);
        }

        @Override
        String script(CommandLine root) {
            return FishScript.of(root);
        }
    }
}
