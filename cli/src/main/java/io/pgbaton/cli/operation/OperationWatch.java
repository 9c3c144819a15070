package io.pgbaton.cli.operation;

import io.pgbaton.cli.client.FailoverClient;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.request.RequestRunner;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.operation.OperationStatus;
import io.pgbaton.contracts.operation.OperationTask;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Prints an operation, or follows it with one line for each step of each cluster.
final class OperationWatch {

    static final Duration UNLIMITED = Duration.ofDays(365);

    /// A request that no failover service has accepted by then has expired.
    private static final Duration CONTACT_TIMEOUT = Duration.ofMinutes(3);

    private final Session session;
    private final boolean json;
    private final Set<OperationStatus.ClusterProgress> printed = new HashSet<>();
    private boolean reachable = true;

    OperationWatch(Session session, boolean json) {
        this.session = session;
        this.json = json;
    }

    void print(OperationStatus status) {
        if (json) {
            session.printJson(status);
        } else {
            status.clusters().forEach(each -> session.print(format(status, each)));
        }
    }

    /// Prints each changed access rule on its own line, as in a diff.
    static String format(OperationStatus status, OperationStatus.ClusterProgress each) {
        if (status.operation().action().changesAccess() && each.lines().size() > 1) {
            return each.cluster() + ":\n  " + String.join("\n  ", each.lines());
        }
        return each.cluster() + ": " + (each.message().isEmpty() ? each.stage().word() : each.message());
    }

    ExitCode follow(OperationStatus first, Duration timeout) {
        FailoverClient failover = session.failover();
        OperationStatus status = first;
        long start = System.nanoTime();
        long contact = start;
        while (isInProgress(status) && System.nanoTime() - start < timeout.toNanos()) {
            RequestRunner.pause(Duration.ofMillis(250 + status.operation().size() / 2));
            Optional<OperationStatus> latest = poll(failover, status.operation().id());
            if (latest.isPresent()) {
                status = latest.get();
                contact = System.nanoTime();
                printChanges(status);
            } else if (System.nanoTime() - contact > CONTACT_TIMEOUT.toNanos()) {
                throw new CommandFailed(
                        ExitCode.CONNECTION,
                        "no failover service reports operation "
                                + status.operation().id() + ": check `pgbaton service status`");
            }
        }
        if (json) {
            print(status);
        }
        return conclude(status);
    }

    /// After a failure, the clusters that had started still finish.
    private static boolean isInProgress(OperationStatus status) {
        return switch (status.status()) {
            case PREPARING, RUNNING -> true;
            case SCHEDULED ->
                status.operation().at() == null || status.operation().at().isBefore(Instant.now());
            case FAILED -> status.clusters().stream().anyMatch(each -> each.stage() == OperationTask.Stage.RUNNING);
            case PAUSED, DONE, CANCELLED, REFUSED -> false;
        };
    }

    private Optional<OperationStatus> poll(FailoverClient failover, RequestId id) {
        try {
            Optional<OperationStatus> status = failover.operation(id);
            reachable = true;
            return status;
        } catch (CommandFailed e) {
            if (e.exitCode() != ExitCode.CONNECTION) {
                throw e;
            }
            if (reachable) {
                session.progress("pgbaton: " + e.line() + " (still waiting)");
            }
            reachable = false;
            return Optional.empty();
        }
    }

    private void printChanges(OperationStatus status) {
        for (OperationStatus.ClusterProgress each : status.clusters()) {
            if (!json
                    && !each.message().isEmpty()
                    && each.stage() != OperationTask.Stage.REJECTED
                    && printed.add(each)) {
                session.result(
                        "[" + status.finished() + "/" + status.operation().size() + "] " + each.cluster() + ": "
                                + (each.stage() == OperationTask.Stage.RUNNING
                                        ? ""
                                        : each.stage().word() + ": ") + each.message());
            }
        }
    }

    static String headline(OperationStatus status) {
        return "operation " + status.operation().id() + " (" + status.description() + "): "
                + status.status().word()
                + (status.status() == OperationControl.Status.SCHEDULED
                                && status.operation().at() != null
                        ? " for " + status.operation().at()
                        : "")
                + ", " + status.finished() + " of " + status.operation().size() + " clusters finished";
    }

    private ExitCode conclude(OperationStatus status) {
        RequestId id = status.operation().id();
        switch (status.status()) {
            case REFUSED -> throw CommandFailed.badConfig(status.problem() + " (nothing was changed)");
            case FAILED ->
                throw new CommandFailed(
                        ExitCode.OPERATION_FAILED,
                        status.problem() + ". Continue with `pgbaton operation resume|skip " + id
                                + "`, or release the clusters with `pgbaton operation cancel " + id + "`.");
            case CANCELLED -> throw new CommandFailed(ExitCode.OPERATION_FAILED, headline(status));
            case PREPARING, RUNNING, PAUSED -> throw new CommandFailed(ExitCode.OPERATION_UNFINISHED, headline(status));
            case SCHEDULED, DONE -> {
                if (!json) {
                    session.print(headline(status));
                }
            }
        }
        return ExitCode.SUCCESS;
    }
}
