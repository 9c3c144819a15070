package io.pgbaton.cli.security;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pgbaton token link`: creates a single-use login link for the web UI.
@Command(
        name = "link",
        description = {
            "Prints a link that logs you in to the web UI with your token. The link can be used once and expires after ten minutes. Creating a new link invalidates the previous one.",
            "Anyone who opens the link gets your permissions."
        },
        footer = {"", "Examples:", "  pgbaton token link", "  pgbaton token link --page https://monitor.example.org"})
public final class TokenLinkCommand implements Verb {

    @Option(
            names = "--page",
            paramLabel = "URL",
            description = "URL of the web UI, if browsers use a different address than --monitor-url")
    private @Nullable String page;

    @Override
    public ExitCode call(Session session) {
        session.print(session.monitor().loginLink(Optional.ofNullable(page)));
        return ExitCode.SUCCESS;
    }
}
