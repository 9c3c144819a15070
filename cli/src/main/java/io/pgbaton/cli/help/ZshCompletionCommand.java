package io.pgbaton.cli.help;

import io.pgbaton.cli.session.Session;
import java.util.function.Supplier;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// `pgbaton completion zsh`: prints a zsh completion script.
@Command(
        name = "zsh",
        description = "Prints a zsh completion script for pgbaton.",
        footer = {
            "",
            "Example:",
            "  pgbaton completion zsh > ~/.pgbaton-completion; echo '. ~/.pgbaton-completion' >> ~/.zshrc"
        })
public final class ZshCompletionCommand extends Completion {

    public ZshCompletionCommand(Session session, Supplier<CommandLine> commandTree) {
        super(session, commandTree);
    }

    @Override
    String script(CommandLine root) {
        // With bashcompinit, zsh can use the bash script.
        return "autoload -U +X compinit && compinit\nautoload -U +X bashcompinit && bashcompinit\n"
                + AutoComplete.bash("pgbaton", root);
    }
}
