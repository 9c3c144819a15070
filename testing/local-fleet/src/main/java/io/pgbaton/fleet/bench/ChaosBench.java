package io.pgbaton.fleet.bench;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.FleetSpec;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.chaos.ScenarioRunner;
import io.pgbaton.fleet.chaos.scenario.ScenarioCatalog;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "chaos",
        description = {
            "Injects server, host, network and Kafka faults, and reports the effect on clients. Each component runs in"
                    + " a dedicated network namespace. Requires root, and changes nothing outside those namespaces.",
            "The outage scenarios lose a zone, Kafka or all power in a fleet with three brokers, two failover services"
                    + " and three clusters: orders (three nodes), billing (two nodes and a witness) and stock (one node).",
            "The security scenarios send forged Kafka records to a fleet on the host's loopback network."
        },
        mixinStandardHelpOptions = true)
final class ChaosBench implements Runnable {

    @Option(
            names = "--only",
            paramLabel = "SCENARIO",
            split = ",",
            description = "run only these scenarios (default: all)")
    private List<String> only = List.of();

    @Option(names = "--bad-day", description = "run only the operator mistake scenarios")
    private boolean badDay;

    @Option(names = "--outages", description = "run only the outage scenarios")
    private boolean outagesOnly;

    @Option(
            names = "--runs",
            paramLabel = "SCENARIO=N",
            split = ",",
            description = "run this scenario N times, overriding --repeat")
    private Map<String, Integer> runs = new HashMap<>();

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "seed of a scenario's first run; each further run adds 1 (default: ${DEFAULT-VALUE})")
    private int seed = 1;

    @Option(
            names = "--upgrade-from",
            paramLabel = "DIR",
            description = "unpacked older distribution for the upgrade scenarios")
    private @Nullable Path upgradeFrom;

    @Option(names = "--list", description = "list the scenarios and exit")
    private boolean list;

    @Option(names = "--repeat", paramLabel = "N", description = "run each scenario N times (default: ${DEFAULT-VALUE})")
    private int repeat = 1;

    @Option(names = "--short", description = "shorten idle waits from minutes to seconds")
    private boolean shortened;

    @Option(
            names = "--agent",
            paramLabel = "LINE",
            description = "add a configuration line to every agent, such as lease=1s")
    private List<String> agent = List.of();

    @Option(
            names = "--control-hosts",
            description = "give the brokers the settings of pgbaton's control hosts instead of Kafka's defaults")
    private boolean controlHosts;

    @Option(names = "--insecure", description = "disable certificates, signatures and TLS")
    private boolean insecure;

    @Option(
            names = "--logs",
            paramLabel = "DIR",
            description = "directory for the logs of scenarios that fail or miss a time target")
    private @Nullable Path logs;

    @Option(names = "--json", description = "print only a JSON array to standard output")
    private boolean json;

    @Option(
            names = "--stdin",
            description =
                    "run a scenario whenever its name is read from standard input, and print one line of JSON for it")
    private boolean stdin;

    @Override
    public void run() {
        List<Scenario> scenarios = selected();
        ConsoleOutput console = ConsoleOutput.standard();
        if (list) {
            console.table(scenarios.stream()
                    .map(scenario -> List.of(Integer.toString(scenario.number()), scenario.name(), scenario.title()))
                    .toList());
            return;
        }
        FleetSpec spec = FleetSpec.of(!insecure, agent);
        if (controlHosts) {
            spec = spec.onControlHosts();
        }
        if (upgradeFrom != null) {
            spec = spec.upgradingFrom(upgradeFrom.toAbsolutePath());
        }
        List<ScenarioResult> outcomes = new ArrayList<>();
        try (ScenarioRunner runner = new ScenarioRunner(scenarios, spec, shortened, Optional.ofNullable(logs))) {
            if (stdin) {
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                        .lines()
                        .map(name ->
                                runner.run(ScenarioCatalog.named(List.of(name)).getFirst(), seed))
                        .forEach(results ->
                                console.println(new String(JsonCodec.write(results), StandardCharsets.UTF_8)));
                return;
            }
            for (Scenario scenario : scenarios) {
                for (int run = 0; run < runs.getOrDefault(scenario.name(), repeat); run++) {
                    outcomes.addAll(runner.run(scenario, seed + run));
                }
            }
        }
        console.println(json ? new String(JsonCodec.write(outcomes), StandardCharsets.UTF_8) : "");
        if (!json) {
            console.table(ChaosTable.rows(outcomes));
        }
        if (outcomes.stream().anyMatch(outcome -> !outcome.broken().isEmpty())) {
            throw new FleetException("Some checks failed. See the table for details.");
        }
    }

    private List<Scenario> selected() {
        List<Scenario> selected = only.isEmpty()
                ? Stream.of(ScenarioCatalog.values())
                        .filter(this::includes)
                        .flatMap(topic -> topic.scenarios().stream())
                        .toList()
                : ScenarioCatalog.named(only);
        for (String name : runs.keySet()) {
            if (selected.stream().noneMatch(scenario -> scenario.name().equals(name))) {
                throw new FleetException(
                        "--runs names " + name + ", which is not a selected scenario. See ./bench chaos --list.");
            }
        }
        return selected;
    }

    private boolean includes(ScenarioCatalog topic) {
        if (badDay) {
            return topic == ScenarioCatalog.MISTAKES;
        }
        if (outagesOnly) {
            return topic == ScenarioCatalog.OUTAGES || topic == ScenarioCatalog.UPGRADES;
        }
        return !insecure || topic != ScenarioCatalog.SECURITY;
    }
}
