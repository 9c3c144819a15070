package io.pgbaton.cli.request;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Amounts;
import io.pgbaton.contracts.request.RequestStatus;

/// A request that either succeeds or fails. Unlike a switchover, it has no partial outcome.
public record NodeRequest(OperatorRequest request, ExitCode whenFailed, ExitCode whenRefused, String whenDone) {

    public NodeRequest(OperatorRequest request, ExitCode whenFailed, String whenDone) {
        this(request, whenFailed, ExitCode.BAD_CONFIG, whenDone);
    }

    public NodeRequest refusedWith(ExitCode other) {
        return new NodeRequest(request, whenFailed, other, whenDone);
    }

    public ExitCode run(RequestRunner runner) {
        RequestRunner.Ended ended = runner.follow(request);
        if (runner.isDryRun() && ended.status().state() != RequestStatus.State.REFUSED) {
            runner.conclude("dry run: nothing was changed");
            return ExitCode.SUCCESS;
        }
        return switch (ended.status().state()) {
            case DONE -> {
                runner.conclude("done in " + Amounts.millis(ended.after().toMillis()) + ": " + whenDone);
                yield ExitCode.SUCCESS;
            }
            case REFUSED ->
                throw new CommandFailed(
                        whenRefused,
                        request.name() + (runner.isDryRun() ? " would be refused: " : ": ") + ended.lastStep());
            case FAILED -> throw new CommandFailed(whenFailed, request.name() + " failed: " + ended.lastStep());
            case RUNNING ->
                throw new CommandFailed(
                        whenFailed,
                        request.name() + " is still running after "
                                + Amounts.millis(ended.after().toMillis())
                                + ": follow its progress with pgbaton cluster event --cluster " + request.cluster());
        };
    }
}
