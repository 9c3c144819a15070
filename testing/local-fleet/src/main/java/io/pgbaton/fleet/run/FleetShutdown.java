package io.pgbaton.fleet.run;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.plan.FleetState;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.StateFile;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.postgres.PostgresProcesses;
import io.pgbaton.fleet.postgres.SandboxDataDirectory;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.process.TestDirectories;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/// Stops all processes of a fleet: the recorded ones, and those that run in its data directories. It never selects
/// processes by name.
public final class FleetShutdown {

    private static final Duration TERM_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(20);

    private final FleetDirectory folder;
    private final FleetState state;

    private FleetShutdown(FleetDirectory folder, FleetState state) {
        this.folder = folder;
        this.state = state;
    }

    public static FleetShutdown of(FleetDirectory folder) {
        FleetState state = new StateFile(folder.state())
                .read()
                .orElseThrow(() -> new FleetException("There is no sandbox in " + folder.root()));
        return new FleetShutdown(folder, state);
    }

    /// Stops the guards first, each of which stops its server and agent as under a service manager. Then stops the
    /// remaining processes.
    public void stopCleanly() {
        Collection<ProcessId> processes = runningProcesses();
        Signal.CONT.sendTo(processes.stream().map(ProcessId::pid).toList());
        serversOf(folder, state.plan()).forEach(server -> server.processes().signalAll(Signal.CONT));
        List<ProcessId> guards = state.processes().entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(Fleet.GUARD))
                .map(Map.Entry::getValue)
                .toList();
        terminate(guards);
        // Agents whose guard was killed.
        terminate(agents().toList());
        stopServers();
        terminate(runningProcesses());
        killAll();
    }

    /// Sends SIGKILL to all processes.
    public void killAll() {
        boolean gone = Deadline.in(KILL_TIMEOUT).await(() -> {
            List<Long> pids = Stream.concat(
                            runningProcesses().stream().flatMap(FleetShutdown::withSession),
                            serversOf(folder, state.plan()).flatMap(server -> server.processes().all().stream()))
                    .distinct()
                    .toList();
            Signal.KILL.sendTo(pids);
            return pids.isEmpty();
        });
        if (!gone) {
            throw new FleetException("Some processes of the sandbox in " + folder.root() + " did not exit");
        }
    }

    /// Includes the process itself, because an agent whose guard was killed is not a session leader.
    private static Stream<Long> withSession(ProcessId process) {
        return Stream.concat(Stream.of(process.pid()), process.session().stream());
    }

    /// Deletes the fleet's directory. All processes must have exited.
    public void purge() {
        TestDirectories.delete(folder.root());
    }

    private List<ProcessId> runningProcesses() {
        return Stream.concat(state.processes().values().stream().filter(ProcessId::isAlive), agents())
                .toList();
    }

    private Stream<ProcessId> agents() {
        return state.plan().members().stream()
                .map(node -> folder.agentState(node).resolve("agent.pid"))
                .map(ProcessId::in)
                .flatMap(Optional::stream);
    }

    private static void terminate(Collection<ProcessId> processes) {
        processes.forEach(process -> process.send(Signal.TERM));
        Deadline.in(TERM_TIMEOUT).await(() -> processes.stream().noneMatch(ProcessId::isAlive));
        processes.forEach(process -> process.send(Signal.KILL));
    }

    private void stopServers() {
        OsUser user = OsUser.forServers();
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            serversOf(folder, state.plan())
                    .forEach(server -> executor.execute(() -> {
                        server.processes().signalAll(Signal.CONT);
                        try {
                            stop(server, user);
                        } catch (FleetException e) {
                            // The server is killed next. A server that cannot stop cleanly is a common reason to
                            // run `down`.
                            System.err.println(e.getMessage());
                        }
                    }));
        }
    }

    private void stop(Server server, OsUser user) {
        if (server.processes().postmaster().isPresent()) {
            PostgresBinaries binaries = PostgresBinaries.at(Path.of(state.plan().postgresOf(server.node())));
            new SandboxDataDirectory(binaries, user, server.path()).stop(StopMode.FAST);
        }
    }

    /// A data directory and its processes.
    record Server(NodePlan node, Path path) {
        PostgresProcesses processes() {
            return new PostgresProcesses(path);
        }
    }

    static Stream<Server> serversOf(FleetDirectory folder, FleetPlan plan) {
        return Stream.concat(
                plan.nodes().stream().map(node -> new Server(node, folder.dataDirectory(node))),
                Stream.of(new Server(plan.history(), folder.history().resolve("data"))));
    }
}
