package io.pgbaton.cli.operation;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Color;
import io.pgbaton.cli.output.Table;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.operation.OperationStatus;
import java.time.temporal.ChronoUnit;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pgbaton operation list`: lists the recent operations.
@Command(
        name = "list",
        description = {"Lists up to 100 operations, starting with the active ones."},
        footer = {"", "Examples:", "  pgbaton operation list"})
public final class OperationListCommand implements Verb {

    @Option(names = "--json", description = "Print the status as JSON")
    private boolean json;

    @Override
    public ExitCode call(Session session) {
        List<OperationStatus> operations = session.failover().operations();
        if (json) {
            session.printJson(operations);
            return ExitCode.SUCCESS;
        }
        Table table = new Table("ID", "Status", "Finished", "Created", "By", "Action");
        operations.forEach(each -> table.row(
                each.status() == OperationControl.Status.FAILED ? Color.BAD : Color.NONE,
                List.of(
                        each.operation().id().value(),
                        each.status().word(),
                        each.finished() + "/" + each.operation().size(),
                        each.operation()
                                .created()
                                .truncatedTo(ChronoUnit.SECONDS)
                                .toString(),
                        each.operation().by(),
                        each.description())));
        session.print(table);
        return ExitCode.SUCCESS;
    }
}
