package io.pgbaton.fleet.run;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.postgres.PostgresProcesses;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The processes of one node's simulated host: the guard, the agent, the server and their children.
public final class Host {

    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(20);

    private final Fleet fleet;
    private final NodePlan node;

    Host(Fleet fleet, NodePlan node) {
        this.fleet = fleet;
        this.node = node;
    }

    public NodePlan node() {
        return node;
    }

    /// Whether the guard, which restarts the agent, is running.
    public boolean isGuardRunning() {
        return guard().isPresent();
    }

    public boolean isAgentRunning() {
        return agent().isPresent();
    }

    /// Returns the current agent process, which changes whenever the guard restarts the agent.
    public Optional<ProcessId> agent() {
        return ProcessId.in(fleet.folder().agentState(node).resolve("agent.pid"));
    }

    public Optional<ProcessId> guard() {
        return fleet.process(Fleet.guardOf(node));
    }

    /// Returns the expiry of the lease renewed through Kafka, in milliseconds on the host's clock, or 0 if there is
    /// none.
    public long kafkaLeaseEnd() {
        Path file = fleet.folder().agentState(node).resolve("lease");
        try {
            return Files.readAllLines(file).stream()
                    .filter(line -> line.startsWith("bus="))
                    .mapToLong(line -> Long.parseLong(line.substring("bus=".length())))
                    .sum();
        } catch (NoSuchFileException e) {
            return 0;
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read " + file, e);
        }
    }

    /// Whether the keeper has renewed the current lease.
    public boolean isLeaseKept() {
        Path state = fleet.folder().agentState(node);
        try {
            Path renewal = Path.of(Files.readString(state.resolve("runtime")).strip(), "lease.keeper");
            return Files.readAllLines(renewal).stream()
                    .filter(line -> line.startsWith("term="))
                    .anyMatch(Files.readAllLines(state.resolve("lease"))::contains);
        } catch (IOException _) {
            return false;
        }
    }

    /// Returns how many agents have started on this host and read the decision log.
    public long agentStarts() {
        try (Stream<String> log = Files.lines(fleet.folder().agentLog(node), StandardCharsets.ISO_8859_1)) {
            return log.filter(line -> line.contains("Caught up with the decision log"))
                    .count();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the agent log of " + node.label(), e);
        }
    }

    public boolean isServerRunning() {
        return server().postmaster().isPresent();
    }

    /// Kills the target and returns a description of what was killed.
    public String kill(FaultTarget target) {
        List<Long> victims = processesOf(target);
        if (victims.isEmpty()) {
            throw new FleetException("Nothing to kill: " + target.label() + " of " + node.label() + " is not running");
        }
        Signal.KILL.sendTo(victims);
        return "kill -9 " + target.label() + " of " + node.label() + " ("
                + (victims.size() == 1 ? "pid " + victims.getFirst() : victims.size() + " processes") + ")";
    }

    /// Freezes the target. Its connections stay open but get no response.
    public String hang(FaultTarget target) {
        List<Long> victims = processesOf(target);
        if (victims.isEmpty()) {
            throw new FleetException(
                    "Nothing to freeze: " + target.label() + " of " + node.label() + " is not running");
        }
        Signal.STOP.sendTo(victims);
        return "kill -STOP " + target.label() + " of " + node.label() + " (" + victims.size() + " processes)";
    }

    public void resume() {
        Signal.CONT.sendTo(processesOf(FaultTarget.HOST));
    }

    /// Starts the guard unless it is running. The guard starts the agent or adopts a running one, and the agent
    /// manages the server.
    public void start() {
        start(fleet.programs());
    }

    void start(FleetPrograms programs) {
        if (!isGuardRunning()) {
            fleet.start(Fleet.guardOf(node), programs.agent(node));
        }
    }

    /// Replaces the agent with the installed version while PostgreSQL keeps running, as `systemctl reload` does.
    public void reload() {
        guard().orElseThrow(() -> new FleetException("The guard of " + node.label() + " is not running"))
                .send(Signal.HUP);
    }

    /// Starts the server with `pg_ctl`, bypassing the agent.
    public void startServerManually() {
        fleet.data(node).start(node.postgresPort(), fleet.folder().postgresLog(node));
    }

    void awaitExit() {
        Deadline.in(EXIT_TIMEOUT).await(() -> processesOf(FaultTarget.HOST).isEmpty());
    }

    private List<Long> processesOf(FaultTarget target) {
        return switch (target) {
            case POSTMASTER -> server().postmaster().stream().toList();
            case POSTGRES -> postmasterFirst();
            case RECEIVER -> server().receiver().stream().toList();
            case AGENT -> agent().map(ProcessId::pid).stream().toList();
            case GUARD -> guard().map(ProcessId::pid).stream().toList();
            case HOST -> allProcesses();
        };
    }

    private List<Long> postmasterFirst() {
        List<Long> pids = new ArrayList<>(server().all());
        server().postmaster().ifPresent(postmaster -> {
            pids.remove(postmaster);
            pids.addFirst(postmaster);
        });
        return pids;
    }

    /// Lists the guard first, so that it is killed before it can restart the others.
    private List<Long> allProcesses() {
        Set<Long> pids = new LinkedHashSet<>();
        guard().ifPresent(guard -> pids.add(guard.pid()));
        agent().ifPresent(agent -> pids.add(agent.pid()));
        pids.addAll(postmasterFirst());
        guard().ifPresent(guard -> pids.addAll(guard.session()));
        return List.copyOf(pids);
    }

    private PostgresProcesses server() {
        return new PostgresProcesses(fleet.folder().dataDirectory(node));
    }
}
