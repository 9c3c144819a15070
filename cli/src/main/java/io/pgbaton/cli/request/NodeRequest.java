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
        RequestRunner.Result result = runner.submitAndWait(request);
        if (runner.isDryRun() && result.status().state() != RequestStatus.State.REFUSED) {
            runner.printResult("dry run: nothing was changed");
            return ExitCode.SUCCESS;
        }
        return switch (result.status().state()) {
            case DONE -> {
                runner.printResult("done in " + Amounts.millis(result.elapsed().toMillis()) + ": " + whenDone);
                yield ExitCode.SUCCESS;
            }
            case REFUSED ->
                throw new CommandFailed(
                        whenRefused,
                        request.name() + (runner.isDryRun() ? " would be refused: " : ": ") + result.lastStep());
            case FAILED -> throw new CommandFailed(whenFailed, request.name() + " failed: " + result.lastStep());
            case RUNNING ->
                throw new CommandFailed(
                        whenFailed,
                        request.name() + " is still running after "
                                + Amounts.millis(result.elapsed().toMillis())
                                + ": follow its progress with pgbaton cluster event --cluster " + request.cluster());
        };
    }
}
