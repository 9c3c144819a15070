package io.pgbaton.cli.operation;

import io.pgbaton.cli.client.FailoverClient;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.request.RequestRunner;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.request.RequestStatus;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `pgbaton operation pause`, `resume`, `skip` and `cancel`.
public abstract class OperationSignalCommand implements Verb {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final OperationControl.Signal signal;

    @Parameters(paramLabel = "ID", description = "Operation ID, from `pgbaton operation list`")
    private String id = "";

    private OperationSignalCommand(OperationControl.Signal signal) {
        this.signal = signal;
    }

    @Override
    public ExitCode call(Session session) {
        FailoverClient failover = session.failover();
        RequestStatus sent = failover.signal(
                OperationShowCommand.find(session, id).operation().id(), signal, session.operator());
        RequestRunner.Result result = new RequestRunner(session, failover, new RequestOptions()).await(sent, TIMEOUT);
        if (!result.isDone()) {
            throw CommandFailed.badConfig(
                    result.status().state() == RequestStatus.State.RUNNING
                            ? "the request is still pending: check `pgbaton service status`"
                            : result.lastStep());
        }
        session.result(result.lastStep());
        return ExitCode.SUCCESS;
    }

    @Command(
            name = "pause",
            description = "Pauses an operation after the steps that are in progress.",
            footer = {"", "Examples:", "  pgbaton operation pause 3f2a9c1e-77b0"})
    public static final class Pause extends OperationSignalCommand {
        public Pause() {
            super(OperationControl.Signal.PAUSE);
        }
    }

    @Command(
            name = "resume",
            description = "Continues a paused or failed operation. Clusters that failed are tried again.",
            footer = {"", "Examples:", "  pgbaton operation resume 3f2a9c1e-77b0"})
    public static final class Resume extends OperationSignalCommand {
        public Resume() {
            super(OperationControl.Signal.RESUME);
        }
    }

    @Command(
            name = "skip",
            description = "Continues a failed operation without the clusters that failed.",
            footer = {"", "Examples:", "  pgbaton operation skip 3f2a9c1e-77b0"})
    public static final class Skip extends OperationSignalCommand {
        public Skip() {
            super(OperationControl.Signal.SKIP);
        }
    }

    @Command(
            name = "cancel",
            description = "Ends an operation and releases its clusters. Completed steps are not undone.",
            footer = {"", "Examples:", "  pgbaton operation cancel 3f2a9c1e-77b0"})
    public static final class Cancel extends OperationSignalCommand {
        public Cancel() {
            super(OperationControl.Signal.CANCEL);
        }
    }
}
