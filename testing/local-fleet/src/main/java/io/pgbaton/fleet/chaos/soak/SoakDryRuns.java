package io.pgbaton.fleet.chaos.soak;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.RequestStatus;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.chaos.PgbenchDatabase;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Precedes each command with its dry run, and compares the two. A fault can change the result of a command, so a
/// difference is a violation only for the command that follows each round, on the whole cluster under load.
final class SoakDryRuns {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RESULT_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final FailoverApi failover;
    private final PgbenchDatabase database;
    private final Consumer<String> log;
    private final List<Command> pending = new ArrayList<>();
    private int compared;
    private int disturbed;

    private record Command(Request.Wish wish, RequestStatus plan, RequestStatus request) {
        boolean wasClean() {
            return plan.state() == RequestStatus.State.DONE;
        }
    }

    SoakDryRuns(FailoverApi failover, PgbenchDatabase database, Consumer<String> log) {
        this.failover = failover;
        this.database = database;
        this.log = log;
    }

    /// Returns when the command has started, so that the next fault interrupts it.
    void submit(Request.Wish wish) {
        Command command = send(wish);
        pending.add(command);
        Deadline.in(START_TIMEOUT)
                .pollingEvery(POLL_INTERVAL)
                .await(() -> !command.wasClean()
                        || !failover.status(command.request())
                                .steps()
                                .equals(command.request().steps()));
    }

    /// Waits for the commands of a round, so that none of them starts later.
    void compareRound() {
        for (Command command : pending) {
            disturbed += !succeeds(command, Duration.ofSeconds(20)) && command.wasClean() ? 1 : 0;
        }
        pending.clear();
    }

    void compareWithoutFaults(int round, NodePlan primary) {
        NodePlan standby = database.standbysOf(primary).get(round / 4 % 2);
        NodeId id = new NodeId(standby.number());
        switch (round % 4) {
            case 0 ->
                requireAsPlanned(new Request.ServeNode(new NodeId(primary.number()), ServiceAction.RESTART), primary);
            case 1 -> requireAsPlanned(new Request.Switchover(id), standby);
            case 2 -> requireRefusal(inspectedStandbyOf(primary));
            default -> requireAsPlanned(new Request.ServeNode(id, ServiceAction.RESTART), primary);
        }
    }

    /// A command can succeed after a refused dry run, because it waits for a passing obstacle such as lag.
    private void requireAsPlanned(Request.Wish wish, NodePlan nextPrimary) {
        Command command = send(wish);
        boolean asPlanned = succeeds(command, RESULT_TIMEOUT)
                && failover.view(database.cluster().name()).isPrimary(new NodeId(nextPrimary.number()));
        if (command.wasClean() && !asPlanned) {
            throw new FleetException(wish + " failed after a clean dry run");
        }
    }

    /// With `--old-agent`, the second node may not inspect its server.
    private NodePlan inspectedStandbyOf(NodePlan primary) {
        return database.standbysOf(primary).stream()
                .filter(node -> node.number() != 2)
                .findFirst()
                .orElseThrow();
    }

    private void requireRefusal(NodePlan standby) {
        database.execute(standby, "ALTER SYSTEM SET session_replication_role = replica");
        Command command = send(new Request.Switchover(new NodeId(standby.number())));
        if (succeeds(command, RESULT_TIMEOUT) || command.wasClean()) {
            throw new FleetException("a switchover to the damaged " + standby.name() + " or its dry run was accepted");
        }
        database.execute(standby, "ALTER SYSTEM RESET session_replication_role", "SELECT pg_reload_conf()");
    }

    SoakReport.DryRuns result() {
        return new SoakReport.DryRuns(compared, disturbed);
    }

    private Command send(Request.Wish wish) {
        String cluster = database.cluster().name();
        return new Command(wish, failover.dryRun(cluster, wish), failover.submit(cluster, wish));
    }

    private boolean succeeds(Command command, Duration timeout) {
        Deadline.in(timeout)
                .pollingEvery(POLL_INTERVAL)
                .await(() -> failover.status(command.request()).state() != RequestStatus.State.RUNNING);
        RequestStatus result = failover.status(command.request());
        compared++;
        log.accept("  " + command.wish() + ": dry run " + describe(command.plan()) + ", result " + describe(result));
        return result.state() == RequestStatus.State.DONE;
    }

    private static String describe(RequestStatus status) {
        return status.state()
                + (status.state() == RequestStatus.State.DONE || status.steps().isEmpty()
                        ? ""
                        : " (" + status.steps().getLast().text() + ")");
    }
}
