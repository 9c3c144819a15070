package io.pgbaton.fleet.sandbox;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetDirectoryOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "logs",
        description = "Shows the last lines of a node's agent log and server log, or of a component's log file.",
        footer = {"", "Components: failover, failover-2, monitor, notifier, kafka-1, history, sinks."},
        mixinStandardHelpOptions = true)
final class LogsCommand implements Callable<Integer> {

    @Mixin
    private FleetDirectoryOption choice = new FleetDirectoryOption();

    @Parameters(paramLabel = "NODE|COMPONENT", description = "such as orders/n1 or failover")
    private String name = "";

    @Option(names = "-f", description = "follow the log files")
    private boolean follow;

    @Option(names = "-n", paramLabel = "LINES", description = "number of lines (default: ${DEFAULT-VALUE})")
    private int lines = 40;

    @Override
    public Integer call() {
        List<String> command = new ArrayList<>(List.of("tail", "-n", Integer.toString(lines)));
        if (follow) {
            command.add("-F");
        }
        files(choice.fleet()).stream().filter(Files::exists).map(Path::toString).forEach(command::add);
        try {
            return new ProcessBuilder(command).inheritIO().start().waitFor();
        } catch (IOException e) {
            throw new FleetException("Cannot show the logs of " + name + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 130;
        }
    }

    private List<Path> files(Fleet fleet) {
        if (name.equals(Fleet.SINKS)) {
            return List.of(fleet.folder().sinks().resolve("sinks.log"));
        }
        if (name.equals("history")) {
            return List.of(fleet.folder().history().resolve("postgres.log"));
        }
        if (name.matches("kafka-\\d")) {
            return List.of(fleet.folder().root().resolve(name).resolve("broker.log"));
        }
        return fleet.plan().instances().stream()
                .filter(service -> service.name().equals(name))
                .map(service -> List.of(fleet.folder().log(service)))
                .findFirst()
                .orElseGet(() -> ofNode(fleet, fleet.plan().node(name)));
    }

    private static List<Path> ofNode(Fleet fleet, NodePlan node) {
        return List.of(fleet.folder().agentLog(node), fleet.folder().postgresLog(node));
    }
}
