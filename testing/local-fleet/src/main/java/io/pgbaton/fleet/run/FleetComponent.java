package io.pgbaton.fleet.run;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.postgres.PostgresProcesses;
import io.pgbaton.fleet.process.DaemonCommand;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A component that does not belong to a node: a broker, a service, the sinks or the history database.
public final class FleetComponent {

    private static final String HISTORY = "history";
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(90);

    private final Fleet fleet;
    private final String name;

    private FleetComponent(Fleet fleet, String name) {
        this.fleet = fleet;
        this.name = name;
    }

    /// Returns the component with this name, if there is one.
    public static Optional<FleetComponent> named(Fleet fleet, String name) {
        return namesIn(fleet).filter(name::equals).findFirst().map(found -> new FleetComponent(fleet, found));
    }

    public static Stream<String> namesIn(Fleet fleet) {
        Stream<String> brokers =
                IntStream.rangeClosed(1, fleet.plan().brokers()).mapToObj(Fleet::brokerName);
        Stream<String> services = fleet.plan().instances().stream().map(ServiceInstance::name);
        return Stream.of(brokers, Stream.of(HISTORY), services, Stream.of(Fleet.SINKS))
                .flatMap(names -> names);
    }

    public String name() {
        return name;
    }

    /// Kills the component and waits until it has exited, so that [#start] can follow immediately.
    public String kill() {
        String description = send(Signal.KILL, "kill -9 ");
        awaitExit();
        return description;
    }

    /// Shuts the component down cleanly and waits until it has exited.
    public void stop() {
        send(Signal.TERM, "kill ");
        awaitExit();
    }

    private void awaitExit() {
        if (!Deadline.in(STOP_TIMEOUT).await(() -> processes().isEmpty())) {
            throw new FleetException(name + " did not shut down within " + STOP_TIMEOUT.toSeconds() + " s");
        }
    }

    public String hang() {
        return send(Signal.STOP, "kill -STOP ");
    }

    public void resume() {
        Signal.CONT.sendTo(processes());
    }

    /// Starts the component. Returns false if it is already running.
    public boolean start() {
        if (!processes().isEmpty()) {
            return false;
        }
        if (name.equals(HISTORY)) {
            fleet.historyData()
                    .start(fleet.plan().historyPort(), fleet.folder().history().resolve("postgres.log"));
        } else {
            fleet.start(name, program());
        }
        return true;
    }

    private DaemonCommand program() {
        for (ServiceInstance service : fleet.plan().instances()) {
            if (name.equals(service.name())) {
                return fleet.programs().service(service);
            }
        }
        return name.equals(Fleet.SINKS)
                ? fleet.programs().sinks()
                : fleet.programs().broker(Integer.parseInt(name.substring(name.indexOf('-') + 1)));
    }

    private String send(Signal signal, String command) {
        List<Long> pids = processes();
        if (pids.isEmpty()) {
            throw new FleetException(name + " is not running");
        }
        signal.sendTo(pids);
        return command + name + " (" + (pids.size() == 1 ? "pid " + pids.getFirst() : pids.size() + " processes") + ")";
    }

    private List<Long> processes() {
        if (name.equals(HISTORY)) {
            PostgresProcesses server = fleet.historyData().processes();
            return server.all();
        }
        return fleet.process(name).map(ProcessId::session).orElse(List.of());
    }
}
