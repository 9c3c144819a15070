package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.RequestStatus;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.postgres.PostgresProcesses;
import io.pgbaton.fleet.postgres.SandboxDataDirectory;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.fleet.process.DaemonCommand;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.run.FaultTarget;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The tools that an operator has on a cluster's hosts: psql, pg_ctl, kill and pgbaton.
final class OperatorTools {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Testbed testbed;
    private final EventSubscriber subscriber;
    private final FileEditor editor;
    private final RescueSessions logins;

    OperatorTools(Testbed testbed, EventSubscriber subscriber) {
        this.testbed = testbed;
        this.subscriber = subscriber;
        this.editor = new FileEditor(testbed.fleet());
        this.logins = new RescueSessions(testbed);
    }

    Testbed testbed() {
        return testbed;
    }

    FileEditor editor() {
        return editor;
    }

    RescueSessions logins() {
        return logins;
    }

    EventSubscriber subscriber() {
        return subscriber;
    }

    NodePlan primary() {
        return testbed.primary();
    }

    NodePlan standby() {
        return testbed.standbys().getFirst();
    }

    FleetDirectory folder() {
        return testbed.fleet().folder();
    }

    Path data(NodePlan node) {
        return folder().dataDirectory(node);
    }

    Path autoConf(NodePlan node) {
        return data(node).resolve("postgresql.auto.conf");
    }

    void psql(NodePlan node, String... statements) {
        testbed.fleet().servers().execute(node, "postgres", List.of(statements));
    }

    void stop(NodePlan node, StopMode mode) {
        server(node).stop(mode);
    }

    /// Restarts the server with pg_ctl. If the agent has already started it, notes the error from pg_ctl.
    void restart(NodePlan node) {
        stop(node, StopMode.FAST);
        try {
            testbed.host(node).startServerManually();
        } catch (FleetException e) {
            testbed.note(String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
    }

    void reload(NodePlan node) {
        processes(node).postmaster().ifPresent(Signal.HUP::sendTo);
    }

    /// Kills the first server process whose title contains `text`.
    void kill(NodePlan node, String text) {
        Signal.KILL.sendTo(pidsWithTitle(node, text).getFirst());
    }

    /// Sends SIGTERM to the matching processes, as `pg_terminate_backend` does.
    void terminate(NodePlan node, String text) {
        pidsWithTitle(node, text).forEach(Signal.TERM::sendTo);
    }

    private List<Long> pidsWithTitle(NodePlan node, String text) {
        List<Long> found = processes(node).withTitle(text);
        require(!found.isEmpty(), "No process of " + node.label() + " has a title that contains " + text);
        return found;
    }

    void killAgent(NodePlan node) {
        testbed.host(node).kill(FaultTarget.AGENT);
    }

    /// Kills the agents in turn, so that at most one is down at a time. The primary's agent is first, so
    /// that its old lease expires before this method returns.
    void killEveryAgentOnce() {
        for (NodePlan node :
                Stream.concat(Stream.of(primary()), testbed.standbys().stream()).toList()) {
            killAgent(node);
            testbed.hold(Duration.ofSeconds(10), Duration.ofSeconds(6));
        }
    }

    /// Requests a service action for one server and waits for it to succeed. The failover service refuses a start
    /// until a heartbeat shows that the server is down, which can be after the stop request has completed.
    void requestServiceAction(NodePlan node, ServiceAction action) {
        FailoverApi service = testbed.failover();
        Request.Wish wish = new Request.ServeNode(new NodeId(node.number()), action);
        testbed.poll(
                action.word() + " of " + node.label() + " to be possible",
                () -> service.isFeasible(node.cluster(), wish));
        RequestStatus submitted = service.submit(node.cluster(), wish);
        testbed.await(
                action.word() + " of " + node.label() + " to complete",
                () -> service.status(submitted).state() != RequestStatus.State.RUNNING);
        RequestStatus result = service.status(submitted);
        require(result.state() == RequestStatus.State.DONE, action.word() + " of " + node.label() + ": " + result);
    }

    /// Runs a PostgreSQL executable as the server's OS user.
    void runPostgresTool(NodePlan node, String name, String... arguments) {
        SandboxDataDirectory server = server(node);
        List<String> text = new ArrayList<>(List.of(server.binaries().program(name)));
        text.addAll(List.of(arguments));
        ExternalCommand.run(TIMEOUT, server.user().command(text));
    }

    /// Starts a second agent for `node` with the same configuration file, and waits for it to exit.
    ExternalCommand.Result runAgent(NodePlan node) {
        DaemonCommand agent = testbed.fleet().programs().agent(node);
        List<String> text = new ArrayList<>(List.of("env"));
        agent.environment().forEach((name, value) -> text.add(name + "=" + value));
        text.addAll(agent.arguments());
        return ExternalCommand.tryToRun(TIMEOUT, server(node).user().command(text));
    }

    void awaitDown(NodePlan node) {
        testbed.await(node.label() + " to stop", () -> processes(node).all().isEmpty());
    }

    void awaitProblemEvent(NodePlan node) {
        testbed.await(
                "an event about what is wrong with " + node.label(),
                () -> subscriber.digest().explainsProblemOf(new NodeId(node.number())));
    }

    void require(boolean condition, String message) {
        if (!condition) {
            throw new FleetException(message);
        }
    }

    private PostgresProcesses processes(NodePlan node) {
        return server(node).processes();
    }

    private SandboxDataDirectory server(NodePlan node) {
        return testbed.fleet().data(node);
    }
}
