package io.pgbaton.agent.control;

import io.pgbaton.agent.decide.Move;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.MoveResult;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.parameters.ManagedParameters;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.postgres.RequestedCheckpoint;
import io.pgbaton.agent.report.Events;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.ServiceAction;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/// Runs the service actions that an operator requests (like repmgr's `node service`) and reports the result. Each
/// request is attempted once, because the operator can repeat it.
final class ServiceActions {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);
    /// The requester waits for two minutes and can then repeat the request.
    private static final Duration REQUEST_EXPIRY = Duration.ofSeconds(60);

    private final ServerContext server;
    private final ClusterContext cluster;
    private boolean startRequested;
    private boolean stopFailed;

    ServiceActions(ServerContext server, ClusterContext cluster) {
        this.server = server;
        this.cluster = cluster;
    }

    MoveResult execute(Move.Serve move) {
        ServiceAction action = move.order().service().action();
        cluster.decisions().served(move.order());
        if (action == ServiceAction.CHECKPOINT) {
            // A checkpoint can take a long time and must not block other moves.
            Thread.ofVirtual()
                    .name("checkpoint")
                    .start(() -> runAndReport(action, System.nanoTime(), this::checkpoint));
        } else {
            runAndReport(action, System.nanoTime(), () -> runAction(action));
        }
        return MoveResult.DONE;
    }

    /// Fails a request that could not run in time, so that a server is not restarted long after the operator asked.
    void expireOldRequests() {
        cluster.decisions().serveOlderThan(REQUEST_EXPIRY).ifPresent(order -> {
            cluster.decisions().served(order);
            runAndReport(
                    order.service().action(),
                    System.nanoTime(),
                    () -> Postgres.Outcome.failed(
                            "the server was not ready for this action within " + REQUEST_EXPIRY.toSeconds() + " s"));
        });
    }

    private interface Work {
        Postgres.Outcome run() throws SQLException;
    }

    private Postgres.Outcome runAction(ServiceAction action) throws SQLException {
        return switch (action) {
            case RELOAD -> {
                Postgres.Outcome reloaded = server.postgres().reload();
                yield reloaded.done() ? Postgres.Outcome.done("configuration reloaded") : reloaded;
            }
            case RESTART -> restart();
            case CHECKPOINT -> checkpoint();
            case START, STOP -> Postgres.Outcome.failed("this is not a one-time action");
        };
    }

    private Postgres.Outcome checkpoint() throws SQLException {
        return RequestedCheckpoint.run(
                server.postgres(), server.directory(), server.timeouts().shutdown());
    }

    /// Restarts a standby with its current configuration. A primary is only ever stopped by a fence.
    private Postgres.Outcome restart() {
        Observation observation = server.observer().last();
        boolean up = observation.state() == ServerState.RUNNING || observation.state() == ServerState.HUNG;
        if (!up || observation.role() != Role.STANDBY) {
            return Postgres.Outcome.failed("the server was not restarted because it is not a running standby");
        }
        Postgres.Outcome ended = stopServer();
        if (!ended.done()) {
            return ended;
        }
        Postgres.Outcome started = ManagedParameters.start(server, cluster, Map.of(), START_TIMEOUT);
        server.observer().observe();
        return started.done() ? Postgres.Outcome.done("server restarted" + ended.message()) : started;
    }

    /// Stops the server and leaves no process behind. A server that hangs or exceeds the shutdown timeout is
    /// killed, and the outcome's message says so.
    private Postgres.Outcome stopServer() {
        boolean hung = server.observer().last().state() == ServerState.HUNG;
        Postgres.Outcome clean = hung
                ? Postgres.Outcome.failed("it was unresponsive and was killed")
                : server.postgres().stopCleanly(server.timeouts().shutdown());
        Postgres.Outcome killed = server.postgres().kill(KILL_TIMEOUT);
        return killed.done() ? Postgres.Outcome.done(clean.done() ? "" : " (" + clean.message() + ")") : killed;
    }

    /// Stops the server and keeps it stopped until an operator starts it.
    MoveResult stop() {
        boolean newlyStopped = !cluster.durable().current().keptStopped();
        MoveResult recorded = setStopped(true);
        Postgres.Outcome outcome = stopServer();
        stopped(outcome, newlyStopped);
        return outcome.done() ? recorded : MoveResult.failed(outcome.message());
    }

    /// Allows the server to start again. A later move starts it.
    MoveResult resume() {
        startRequested = true;
        return setStopped(false);
    }

    private MoveResult setStopped(boolean stopped) {
        cluster.durable().change(standing -> standing.withStopped(stopped));
        cluster.heartbeats().publish();
        return MoveResult.DONE;
    }

    /// Called after every successful start. Emits an event if an operator requested the start.
    void started() {
        if (startRequested) {
            startRequested = false;
            runAndReport(ServiceAction.START, System.nanoTime(), () -> Postgres.Outcome.done("server started"));
        }
    }

    /// Reports the stop once, and again if a server that could not be killed has finally exited.
    private void stopped(Postgres.Outcome outcome, boolean newlyStopped) {
        boolean shouldReport = newlyStopped || outcome.done() == stopFailed;
        stopFailed = !outcome.done();
        if (!shouldReport) {
            return;
        }
        runAndReport(
                ServiceAction.STOP,
                System.nanoTime(),
                () -> outcome.done()
                        ? Postgres.Outcome.done("server stopped until an operator starts it" + outcome.message())
                        : outcome);
    }

    private void runAndReport(ServiceAction action, long startNanos, Work work) {
        Postgres.Outcome outcome;
        try {
            outcome = work.run();
        } catch (SQLException e) {
            outcome = Postgres.Outcome.failed(ServerContext.oneLine(e));
        }
        String name = server.config().node().name();
        String details = outcome.done()
                ? name + ": " + outcome.message()
                : name + ": " + action.word() + " failed: " + outcome.message();
        long millis = (System.nanoTime() - startNanos) / 1_000_000;
        cluster.events()
                .emit(
                        EventKind.NODE_SERVICE,
                        new Events.Content(
                                outcome.done(),
                                details,
                                Map.of("action", action.word(), "took_ms", Long.toString(millis))));
    }
}
