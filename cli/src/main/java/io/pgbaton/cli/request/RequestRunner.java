package io.pgbaton.cli.request;

import io.pgbaton.cli.client.FailoverClient;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Amounts;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.request.RequestStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/// Submits a request to the failover service, and prints each step until the request completes.
public final class RequestRunner {

    private static final Duration FAST_POLL_INTERVAL = Duration.ofMillis(150);
    private static final Duration SLOW_POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration DRY_RUN_TIMEOUT = Duration.ofMinutes(1);

    private final Session session;
    private final FailoverClient failover;
    private final RequestOptions options;
    private final boolean nested;

    public RequestRunner(Session session, RequestOptions options) {
        this(session, session.failover(), options);
    }

    public RequestRunner(Session session, FailoverClient failover, RequestOptions options) {
        this(session, failover, options, false);
    }

    private RequestRunner(Session session, FailoverClient failover, RequestOptions options, boolean nested) {
        this.session = session;
        this.failover = failover;
        this.options = options;
        this.nested = nested;
    }

    /// Creates a runner for one step of a larger command. With `--json` it prints nothing, because the command
    /// prints its own result.
    public static RequestRunner nested(Session session, FailoverClient failover, RequestOptions options) {
        return new RequestRunner(session, failover, options, true);
    }

    /// The final status of a request. Its state is RUNNING if the wait timed out.
    public record Result(RequestStatus status, Duration elapsed) {

        public String lastStep() {
            return status.steps().isEmpty()
                    ? "no reason was given"
                    : status.steps().getLast().text();
        }

        public boolean isDone() {
            return status.state() == RequestStatus.State.DONE;
        }
    }

    /// Runs a request that either succeeds or fails. A refusal is a usage error.
    public ExitCode run(OperatorRequest request, ExitCode whenFailed, String whenDone) {
        return run(request, whenFailed, ExitCode.BAD_CONFIG, whenDone);
    }

    public ExitCode run(OperatorRequest request, ExitCode whenFailed, ExitCode whenRefused, String whenDone) {
        Result result = submitAndWait(request);
        if (isDryRun() && result.isDone()) {
            printResult("dry run: nothing was changed");
            return ExitCode.SUCCESS;
        }
        return switch (result.status().state()) {
            case DONE -> {
                printResult("done in " + Amounts.millis(result.elapsed().toMillis()) + ": " + whenDone);
                yield ExitCode.SUCCESS;
            }
            case REFUSED ->
                throw new CommandFailed(
                        whenRefused, request.name() + (isDryRun() ? " would be refused: " : ": ") + result.lastStep());
            case FAILED -> throw new CommandFailed(whenFailed, request.name() + " failed: " + result.lastStep());
            case RUNNING ->
                throw new CommandFailed(
                        whenFailed,
                        request.name() + " is still running after "
                                + Amounts.millis(result.elapsed().toMillis())
                                + ": follow its progress with pgbaton cluster event --cluster " + request.cluster());
        };
    }

    public Result submitAndWait(OperatorRequest request) {
        long start = System.nanoTime();
        StepPrinter steps = new StepPrinter(session, options.isJson());
        RequestId id = new RequestId(UUID.randomUUID().toString());
        session.detail("request " + id);
        RequestStatus status = failover.submit(
                request.cluster(),
                new FailoverClient.Submission(id, session.operator(), options.isDryRun(), request.action()));
        steps.show(status);
        // A service that does not own the cluster forwards a dry run, so its result comes later too.
        if (status.state() == RequestStatus.State.RUNNING) {
            Duration timeout = options.isDryRun() ? DRY_RUN_TIMEOUT : options.timeout(request.defaultTimeout());
            status = awaitCompletion(status, steps, start + timeout.toNanos());
        }
        steps.end();
        if (options.isJson() && !nested) {
            session.printJson(status);
        }
        return new Result(status, Duration.ofNanos(System.nanoTime() - start));
    }

    /// Waits for a request that was submitted through another route, without printing its steps.
    public Result await(RequestStatus submitted, Duration timeout) {
        long start = System.nanoTime();
        RequestStatus status = awaitCompletion(submitted, new StepPrinter(session, true), start + timeout.toNanos());
        return new Result(status, Duration.ofNanos(System.nanoTime() - start));
    }

    public boolean isDryRun() {
        return options.isDryRun();
    }

    /// Prints the final line of human-readable output. Does nothing with `--json`.
    public void printResult(String line) {
        if (!options.isJson()) {
            session.print(line);
        }
    }

    private RequestStatus awaitCompletion(RequestStatus first, StepPrinter steps, long deadline) {
        RequestStatus status = first;
        boolean reachable = true;
        long start = System.nanoTime();
        while (status.state() == RequestStatus.State.RUNNING && System.nanoTime() < deadline) {
            pause(
                    System.nanoTime() - start < Duration.ofSeconds(15).toNanos()
                            ? FAST_POLL_INTERVAL
                            : SLOW_POLL_INTERVAL);
            try {
                Optional<RequestStatus> latest = failover.status(status.id());
                reachable = true;
                if (latest.isPresent()) {
                    status = latest.get();
                    steps.show(status);
                }
            } catch (CommandFailed e) {
                if (e.exitCode() != ExitCode.CONNECTION) {
                    throw e;
                }
                // The request is stored in Kafka, so the failover service resumes it after a restart.
                if (reachable) {
                    session.progress("pgbaton: " + e.line() + " (still waiting)");
                }
                reachable = false;
            }
        }
        return status;
    }

    public static void pause(Duration length) {
        try {
            Thread.sleep(length);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailed(ExitCode.INTERNAL, "interrupted; the request continues in the background");
        }
    }
}
