package io.pgbaton.fleet.sandbox;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetDirectoryOption;
import io.pgbaton.fleet.run.FleetLauncher;
import io.pgbaton.fleet.run.LaunchOptions;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "up",
        description = "Starts a fleet and prints its addresses. By default, it has two clusters: orders with two"
                + " standbys and billing with one.",
        mixinStandardHelpOptions = true)
final class UpCommand implements Runnable {

    @Mixin
    private FleetDirectoryOption choice = new FleetDirectoryOption();

    @Option(names = "--brokers", paramLabel = "N", description = "Kafka brokers, 1 or 3 (default: ${DEFAULT-VALUE})")
    private int brokers = 1;

    @Option(
            names = "--failover-services",
            paramLabel = "N",
            description = "failover services, at most 3: failover, failover-2, ... (default: ${DEFAULT-VALUE})")
    private int failoverServices = 1;

    @Option(names = "--clusters", paramLabel = "N", description = "clusters, at most 30 (default: 2)")
    private Optional<Integer> clusters = Optional.empty();

    @Option(names = "--standbys", paramLabel = "N", description = "standbys per cluster, at most 8")
    private Optional<Integer> standbys = Optional.empty();

    @Option(
            names = "--postgres",
            paramLabel = "N",
            split = ",",
            description = "PostgreSQL major version, 13 to 18, installed from apt or conda-forge if it is missing;"
                    + " the clusters use several versions in turn (default: the installed version)")
    private List<Integer> postgres = List.of();

    @Option(
            names = "--base-port",
            paramLabel = "PORT",
            description = "first of the 1000 ports that the fleet may use (default: ${DEFAULT-VALUE})")
    private int basePort = FleetPlan.DEFAULT_BASE_PORT;

    @Option(
            names = "--agent",
            paramLabel = "LINE",
            description = "add a configuration line to every agent, such as lease=10s (repeatable)")
    private List<String> agent = List.of();

    @Option(
            names = "--failover",
            paramLabel = "LINE",
            description = "add a configuration line to every failover service, such as"
                    + " pgbaton.failover.synchronous-mode=on (repeatable)")
    private List<String> failover = List.of();

    @Option(
            names = "--insecure",
            description = "disable certificates, signatures, TLS and authentication; any local user has full access")
    private boolean insecure;

    @Option(names = "--witness", hidden = true, description = "replace each cluster's last standby with a witness")
    private boolean witness;

    @Override
    public void run() {
        ConsoleOutput console = ConsoleOutput.standard();
        LaunchOptions options = LaunchOptions.DEFAULT.withAgentSettings(agent).withFailoverSettings(failover);
        Fleet fleet = FleetLauncher.run(choice.folder(), plan(), options, console);
        FleetAddresses.print(fleet, console);
    }

    private FleetPlan plan() {
        FleetPlan plan = clusters.isEmpty() && standbys.isEmpty()
                ? FleetPlan.defaults(basePort, brokers)
                : FleetPlan.of(basePort, brokers, clusters.orElse(2), standbys.orElse(1));
        if (postgres.size() > plan.clusters().size()) {
            throw new FleetException(
                    "--postgres lists more versions than there are clusters. Add --clusters " + postgres.size() + ".");
        }
        FleetPlan withServices = (witness ? plan.withWitnesses() : plan)
                .withFailoverServices(failoverServices)
                .withPostgres(postgres.stream()
                        .map(major -> PostgresBinaries.requireVersion(major)
                                .directory()
                                .toString())
                        .toList());
        return insecure ? withServices.insecure() : withServices;
    }
}
