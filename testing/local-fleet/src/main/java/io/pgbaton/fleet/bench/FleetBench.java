package io.pgbaton.fleet.bench;

import io.pgbaton.contracts.Topic;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.load.LoadReport;
import io.pgbaton.fleet.load.LoadScenarios;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.plan.ServiceKind;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.process.Teardown;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetLauncher;
import io.pgbaton.fleet.run.FleetShutdown;
import io.pgbaton.fleet.run.Installation;
import io.pgbaton.fleet.run.LaunchOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "fleet",
        description =
                "Measures the services with thousands of simulated three-node clusters and one real cluster. Records are"
                        + " signed, and all settings are the defaults. Starts a dedicated fleet. Kafka stores about 2 GB per"
                        + " minute for 10,000 clusters.",
        mixinStandardHelpOptions = true)
final class FleetBench implements Runnable {

    /// The suite that a broker with default settings chooses. The sandbox's broker prefers another.
    private static final String DEFAULT_CIPHER = " -Djdk.tls.client.cipherSuites=TLS_AES_256_GCM_SHA384 ";

    @Mixin
    private BenchSetup bench = new BenchSetup();

    @Option(names = "--clusters", paramLabel = "N", description = "number of clusters (default: ${DEFAULT-VALUE})")
    private int clusters = 1_000;

    @Option(
            names = "--cases",
            split = ",",
            paramLabel = "CASE",
            description =
                    "any of steady (the default), real, crash, waiting, storm, stall, overload, takeover, restart and zone; or evacuate alone")
    private Set<LoadScenarios.Case> cases = EnumSet.of(LoadScenarios.Case.STEADY);

    @Option(
            names = "--services",
            split = ",",
            paramLabel = "NAME",
            description = "any of failover (the default), monitor and notifier")
    private Set<ServiceKind> services = EnumSet.of(ServiceKind.FAILOVER);

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "duration of the steady case (default: ${DEFAULT-VALUE})")
    private int seconds = 60;

    @Option(
            names = "--crashes",
            paramLabel = "N",
            description = "primaries that crash at once in the storm case (default: a tenth)")
    private Optional<Integer> crashes = Optional.empty();

    @Option(
            names = "--partitions",
            paramLabel = "N",
            description = "partitions of each topic (default: ${DEFAULT-VALUE})")
    private int partitions = Topic.DEFAULT_PARTITIONS;

    @Option(
            names = "--heap",
            paramLabel = "SIZE",
            description = "heap size of each service, in -Xmx syntax (default: ${DEFAULT-VALUE})")
    private String heap = "1g";

    @Option(names = "--java-options", paramLabel = "OPTIONS", description = "additional JVM options for the services")
    private String options = "";

    private final List<Measurement> measurements = new ArrayList<>();

    @Override
    public void run() {
        LoadScenarios.Settings settings = new LoadScenarios.Settings(
                clusters,
                Duration.ofSeconds(seconds),
                crashes.orElse(Math.ceilDiv(clusters, 10)),
                services.contains(ServiceKind.MONITOR));
        if (!services.contains(ServiceKind.FAILOVER) && !cases.equals(Set.of(LoadScenarios.Case.STEADY))) {
            throw new FleetException("Only the steady case can run without the failover service");
        }
        if (cases.contains(LoadScenarios.Case.EVACUATE) && cases.size() > 1) {
            throw new FleetException("The evacuate case moves every primary, so it must run alone");
        }
        try (Teardown teardown = Teardown.begin()) {
            Fleet fleet = teardown.register(launch(), FleetBench::remove);
            fleet.plan().instances().stream()
                    .filter(instance -> (instance.number() > 1 && !cases.equals(Set.of(LoadScenarios.Case.TAKEOVER)))
                            || !services.contains(instance.service()))
                    .forEach(
                            instance -> fleet.process(instance.name()).ifPresent(process -> process.send(Signal.TERM)));
            BenchSetup.stderr().println("issuing certificates for " + clusters + " clusters ...");
            LoadScenarios scenarios = teardown.register(new LoadScenarios(fleet, settings), LoadScenarios::close);
            if (cases.contains(LoadScenarios.Case.REAL)) {
                scenarios.realCluster().measure(report("real, without load"));
            }
            scenarios.startLoad();
            EnumSet.copyOf(cases)
                    .forEach(each -> scenarios.run(each, report(each.name().toLowerCase(Locale.ROOT))));
            if (cases.contains(LoadScenarios.Case.REAL)) {
                scenarios.stopLoad();
                scenarios.realCluster().measureAgentStart(report("real, load stopped"));
            }
        } finally {
            bench.print(measurements);
        }
    }

    private Fleet launch() {
        FleetPlan plan = FleetPlan.of(FleetPlan.DEFAULT_BASE_PORT, 1, 1, 2)
                .withFailoverServices(cases.contains(LoadScenarios.Case.TAKEOVER) ? 2 : 1);
        LaunchOptions.Readers readers =
                services.equals(Set.of(ServiceKind.FAILOVER)) ? LaunchOptions.Readers.NONE : LaunchOptions.Readers.ALL;
        LaunchOptions launch = new LaunchOptions(
                this::jvmOptions, readers, "", _ -> {}, List.of("pgbaton.topics.partitions=" + partitions), List.of());
        return FleetLauncher.run(bench.unusedFolder(), plan, launch, BenchSetup.stderr());
    }

    /// Replaces the sandbox's JVM options, which favor a fast start over throughput.
    private List<String> jvmOptions(String component) {
        if (component.equals(Fleet.brokerName(1))) {
            return List.of("env", "_JAVA_OPTIONS=-Xms1g -Xmx1g -XX:TieredStopAtLevel=4 -XX:+UseTransparentHugePages");
        }
        boolean service = services.stream().anyMatch(kind -> component.startsWith(kind.program()));
        return service
                ? List.of(
                        "env",
                        "PGBATON_JAVA_OPTS=-XX:+AlwaysPreTouch -Xms" + heap + " -Xmx" + heap + DEFAULT_CIPHER + options)
                : List.of();
    }

    private LoadReport report(String title) {
        BenchSetup.stderr().println(title + " ...");
        return (what, value, unit) -> measurements.add(new Measurement(title + ": " + what, value, unit, ""));
    }

    static void remove(Fleet fleet) {
        FleetShutdown.of(fleet.folder()).killAll();
        TestDirectories.delete(fleet.folder().broker(1).resolve("data"));
        fleet.copyLogs(Installation.repository().resolve("target/bench-fleet"));
        FleetShutdown.of(fleet.folder()).purge();
    }
}
