package io.pgbaton.cli.operation;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.OperationStatus;
import io.pgbaton.contracts.text.PrintableText;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton operation show`: prints or follows an operation.
@Command(
        name = "show",
        description = {"Shows the step or result of each cluster of an operation."},
        footer = {"", "Examples:", "  pgbaton operation show 3f2a9c1e-77b0 --follow"})
public final class OperationShowCommand implements Verb {

    @Parameters(paramLabel = "ID", description = "Operation ID, from `pgbaton operation list`")
    private String id = "";

    @Option(names = "--follow", description = "Print each step until the operation ends, and exit with its result")
    private boolean follow;

    @Option(names = "--json", description = "Print the status as JSON")
    private boolean json;

    @Override
    public ExitCode call(Session session) {
        OperationStatus status = find(session, id);
        OperationWatch watch = new OperationWatch(session, json);
        if (follow) {
            return watch.follow(status, OperationWatch.UNLIMITED);
        }
        watch.print(status);
        if (!json) {
            session.print(OperationWatch.headline(status) + (status.problem() == null ? "" : "; " + status.problem()));
        }
        return ExitCode.SUCCESS;
    }

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.OPERATION_FAILED, ExitCode.OPERATION_UNFINISHED);
    }

    static OperationStatus find(Session session, String id) {
        return Optional.of(id)
                .filter(text -> text.matches("[\\w-]{1,40}"))
                .map(RequestId::new)
                .flatMap(session.failover()::operation)
                .orElseThrow(() -> CommandFailed.badConfig(
                        "unknown operation \"" + PrintableText.of(id) + "\": see `pgbaton operation list`"));
    }
}
