package io.pgbaton.cli.notify;

import io.pgbaton.cli.client.NotifierClient;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton notify check`: validates a subscriptions file.
@Command(
        name = "check",
        description = {
            "Validates a subscriptions file and reports the first error. The notifier performs the validation, so referenced secrets must exist on the notifier's host. Nothing is changed."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton notify check subscriptions.yaml",
            "  pgbaton notify check --schema > subscriptions.schema.json    Save the schema for an editor"
        })
public final class NotifyCheckCommand implements Verb {

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "Subscriptions file to validate")
    private @Nullable Path file;

    @Option(names = "--schema", description = "Print the JSON Schema of subscriptions files instead")
    private boolean schema;

    @Override
    public ExitCode call(Session session) {
        if (schema) {
            session.printJson(session.notifier().schema());
            return ExitCode.SUCCESS;
        }
        if (file == null) {
            throw CommandFailed.badConfig("no file specified: for example, pgbaton notify check subscriptions.yaml");
        }
        try {
            NotifierClient.CheckSummary summary = session.notifier().check(Files.readString(file));
            session.result(file + " is valid: " + summary.subscriptions() + " subscriptions, " + summary.receivers()
                    + " receivers");
            return ExitCode.SUCCESS;
        } catch (IOException e) {
            throw CommandFailed.badConfig("cannot read " + file);
        } catch (CommandFailed e) {
            throw e.exitCode() == ExitCode.BAD_CONFIG ? CommandFailed.badConfig(file + ": " + e.line()) : e;
        }
    }
}
