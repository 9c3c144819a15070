package io.pgbaton.cli.security;

import picocli.CommandLine.Option;

/// The options shared by all commands that modify certificates, keys or tokens.
public final class ChangeOptions {

    @Option(names = "--dry-run", description = "Show what would be done, without changing anything")
    private boolean dryRun;

    @Option(names = "--json", description = "Print the result as JSON")
    private boolean json;

    public boolean isDryRun() {
        return dryRun;
    }

    public boolean isJson() {
        return json;
    }
}
