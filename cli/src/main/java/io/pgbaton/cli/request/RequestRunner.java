package io.pgbaton.cli.request;

import io.pgbaton.cli.client.FailoverClient;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.JsonText;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.request.RequestStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/// Submits a request to the failover service, and prints each step until the request completes.
public final class RequestRunner {

    private static final Duration SOON = Duration.ofMillis(150);
    private static final Duration LATER = Duration.ofSeconds(1);

    private final Session session;
    private final FailoverClient failover;
    private final RequestOptions options;
    private final boolean partOfMore;

    public RequestRunner(Session session, FailoverClient failover, RequestOptions options) {
        this(session, failover, options, false);
    }

    private RequestRunner(Session session, FailoverClient failover, RequestOptions options, boolean partOfMore) {
        this.session = session;
        this.failover = failover;
        this.options = options;
        this.partOfMore = partOfMore;
    }

    /// Creates a runner for one step of a larger command. With `--json` it prints nothing, because the command
    /// prints its own result.
    public static RequestRunner asPartOfMore(Session session, FailoverClient failover, RequestOptions options) {
        return new RequestRunner(session, failover, options, true);
    }

    /// The final status of a request. Its state is RUNNING if the wait timed out.
    public record Ended(RequestStatus status, Duration after) {

        public String lastStep() {
            return status.steps().isEmpty()
                    ? "no reason was given"
                    : status.steps().getLast().text();
        }

        public boolean isDone() {
            return status.state() == RequestStatus.State.DONE;
        }
    }

    public Ended follow(OperatorRequest request) {
        long begin = System.nanoTime();
        StepPrinter steps = new StepPrinter(session, options.isJson());
        RequestId id = new RequestId(UUID.randomUUID().toString());
        session.detail("request " + id);
        RequestStatus status = failover.ask(
                request.cluster(), new FailoverClient.Ask(id, session.operator(), options.isDryRun(), request.wish()));
        steps.show(status);
        if (status.state() == RequestStatus.State.RUNNING && !options.isDryRun()) {
            status = untilItEnds(
                    status, steps, begin + options.patience(request.patience()).toNanos());
        }
        steps.end();
        if (options.isJson() && !partOfMore) {
            session.screen().out().println(JsonText.of(status));
        }
        return new Ended(status, Duration.ofNanos(System.nanoTime() - begin));
    }

    public boolean isDryRun() {
        return options.isDryRun();
    }

    /// Prints the final line of human-readable output. Does nothing with `--json`.
    public void conclude(String line) {
        if (!options.isJson()) {
            session.screen().out().println(line);
        }
    }

    private RequestStatus untilItEnds(RequestStatus first, StepPrinter steps, long deadline) {
        RequestStatus status = first;
        boolean reachable = true;
        long begin = System.nanoTime();
        while (status.state() == RequestStatus.State.RUNNING && System.nanoTime() < deadline) {
            pause(System.nanoTime() - begin < Duration.ofSeconds(15).toNanos() ? SOON : LATER);
            try {
                Optional<RequestStatus> now = failover.status(status.id());
                reachable = true;
                if (now.isPresent()) {
                    status = now.get();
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

    private static void pause(Duration length) {
        try {
            Thread.sleep(length);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailed(ExitCode.INTERNAL, "interrupted; the request continues in the background");
        }
    }
}
