package io.pgbaton.agent.act;

import io.pgbaton.agent.act.context.ClusterContext;
import io.pgbaton.agent.act.context.MoveResult;
import io.pgbaton.agent.act.context.ServerContext;
import io.pgbaton.agent.act.upkeep.InheritedSettingsRepair;
import io.pgbaton.agent.moves.Move;
import io.pgbaton.agent.observe.Observation;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.report.Events;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.ServiceAction;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// Runs the service actions that an operator requests (like repmgr's `node service`) and reports the result. Each
/// request is attempted once, because the operator can repeat it.
final class ServiceOrders {

    private static final Duration START = Duration.ofSeconds(60);
    private static final Duration KILL = Duration.ofSeconds(10);
    /// The requester waits for two minutes and can then repeat the request.
    private static final Duration LATE = Duration.ofSeconds(60);

    private final ServerContext server;
    private final ClusterContext cluster;
    private boolean startAsked;
    private boolean outlives;

    ServiceOrders(ServerContext server, ClusterContext cluster) {
        this.server = server;
        this.cluster = cluster;
    }

    MoveResult serve(Move.Serve move) {
        ServiceAction action = move.order().service().action();
        cluster.decisions().served(move.order());
        if (action == ServiceAction.CHECKPOINT) {
            // A checkpoint can take a long time and must not block other moves.
            Thread.ofVirtual().name("checkpoint").start(() -> tell(action, System.nanoTime(), this::checkpoint));
        } else {
            tell(action, System.nanoTime(), () -> now(action));
        }
        return MoveResult.DONE;
    }

    /// Fails a request that could not run in time, so that a server is not restarted long after the operator asked.
    void giveUpLate() {
        cluster.decisions().serveOlderThan(LATE).ifPresent(order -> {
            cluster.decisions().served(order);
            tell(
                    order.service().action(),
                    System.nanoTime(),
                    () -> Postgres.Outcome.failed("the server was not ready for this action within " + LATE.toSeconds() + " s"));
        });
    }

    private interface Work {
        Postgres.Outcome run() throws SQLException;
    }

    private Postgres.Outcome now(ServiceAction action) throws SQLException {
        return switch (action) {
            case RELOAD -> {
                Postgres.Outcome told = server.postgres().reload();
                yield told.done() ? Postgres.Outcome.done("configuration reloaded") : told;
            }
            case RESTART -> restart();
            case CHECKPOINT -> checkpoint();
            case START, STOP -> Postgres.Outcome.failed("this is not a one-time action");
        };
    }

    private Postgres.Outcome checkpoint() throws SQLException {
        server.postgres().checkpoint(server.patience().shutdown());
        return Postgres.Outcome.done("checkpoint completed");
    }

    /// Restarts a standby with its current configuration. A primary is only ever stopped by a fence.
    private Postgres.Outcome restart() {
        Observation seen = server.observer().last();
        boolean up = seen.state() == ServerState.RUNNING || seen.state() == ServerState.HUNG;
        if (!up || seen.role() != Role.STANDBY) {
            return Postgres.Outcome.failed("the server was not restarted because it is not a running standby");
        }
        Postgres.Outcome ended = end();
        if (!ended.done()) {
            return ended;
        }
        Optional<String> wrong = wrongBeforeStart();
        if (wrong.isPresent()) {
            return Postgres.Outcome.failed(wrong.get());
        }
        Postgres.Outcome started = server.postgres().start(START);
        server.observer().look();
        return started.done() ? Postgres.Outcome.done("server restarted" + ended.words()) : started;
    }

    /// Stops the server and leaves no process behind. A server that hangs or exceeds the shutdown timeout is
    /// killed, and the outcome's message says so.
    private Postgres.Outcome end() {
        boolean hung = server.observer().last().state() == ServerState.HUNG;
        Postgres.Outcome clean = hung
                ? Postgres.Outcome.failed("it was unresponsive and was killed")
                : server.postgres().stopCleanly(server.patience().shutdown());
        Postgres.Outcome gone = server.postgres().kill(KILL);
        return gone.done() ? Postgres.Outcome.done(clean.done() ? "" : " (" + clean.words() + ")") : gone;
    }

    private Optional<String> wrongBeforeStart() {
        try {
            return new InheritedSettingsRepair(server, cluster).beforeStart();
        } catch (IOException e) {
            return Optional.of(ServerContext.oneLine(e));
        }
    }

    /// Stops the server and keeps it stopped until an operator starts it.
    MoveResult stop() {
        boolean news = !cluster.durable().standing().atRest();
        MoveResult rest = rest(true);
        Postgres.Outcome gone = end();
        stopped(gone, news);
        return gone.done() ? rest : MoveResult.failed(gone.words());
    }

    /// Allows the server to start again. A later move starts it.
    MoveResult resume() {
        startAsked = true;
        return rest(false);
    }

    private MoveResult rest(boolean stopped) {
        cluster.durable().change(standing -> standing.rest(stopped));
        cluster.heartbeats().beat();
        return MoveResult.DONE;
    }

    /// Called after every successful start. Emits an event if an operator requested the start.
    void started() {
        if (startAsked) {
            startAsked = false;
            tell(ServiceAction.START, System.nanoTime(), () -> Postgres.Outcome.done("server started"));
        }
    }

    /// Reports the stop once, and again if a server that could not be killed has finally exited.
    private void stopped(Postgres.Outcome gone, boolean news) {
        boolean isNews = news || gone.done() == outlives;
        outlives = !gone.done();
        if (!isNews) {
            return;
        }
        tell(
                ServiceAction.STOP,
                System.nanoTime(),
                () -> gone.done()
                        ? Postgres.Outcome.done(
                                "server stopped until an operator starts it" + gone.words())
                        : gone);
    }

    private void tell(ServiceAction action, long begin, Work work) {
        Postgres.Outcome outcome;
        try {
            outcome = work.run();
        } catch (SQLException e) {
            outcome = Postgres.Outcome.failed(ServerContext.oneLine(e));
        }
        String name = server.config().node().name();
        String details = outcome.done()
                ? name + ": " + outcome.words()
                : name + ": " + action.word() + " failed: " + outcome.words();
        long millis = (System.nanoTime() - begin) / 1_000_000;
        cluster.events()
                .announce(
                        EventKind.NODE_SERVICE,
                        new Events.Said(
                                outcome.done(),
                                details,
                                Map.of("action", action.word(), "took_ms", Long.toString(millis))));
    }
}
