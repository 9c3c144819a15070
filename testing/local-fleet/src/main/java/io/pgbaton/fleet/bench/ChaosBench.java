package io.pgbaton.fleet.bench;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.chaos.scenario.ChaosSuite;
import io.pgbaton.fleet.chaos.scenario.MistakeScenarios;
import io.pgbaton.fleet.chaos.scenario.OutageScenario;
import io.pgbaton.fleet.chaos.scenario.OutageSuite;
import io.pgbaton.fleet.chaos.security.SecurityScenario;
import io.pgbaton.fleet.chaos.security.SecuritySuite;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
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
            description = "run this outage scenario N times, overriding --repeat")
    private Map<String, Integer> runs = new HashMap<>();

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "seed of an outage scenario's first run; each further run adds 1 (default: ${DEFAULT-VALUE})")
    private int seed = 1;

    @Option(
            names = "--upgrade-from",
            paramLabel = "DIR",
            description = "unpacked older distribution for the scenarios rolling-upgrade and upgrade-crashes")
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

    @Option(names = "--insecure", description = "disable certificates, signatures and TLS")
    private boolean insecure;

    @Option(
            names = "--logs",
            paramLabel = "DIR",
            description = "directory for the logs of scenarios that fail or miss a time target")
    private @Nullable Path logs;

    @Option(names = "--json", description = "print only a JSON array to standard output")
    private boolean json;

    @Override
    public void run() {
        List<SecurityScenario> hostile = attackScenarios();
        List<OutageScenario> outages = outages();
        List<Scenario> scenarios = scenarios(hostile, outages);
        ConsoleOutput console = ConsoleOutput.standard();
        if (list) {
            console.table(Stream.of(
                            scenarios.stream()
                                    .map(scenario -> List.of(
                                            Integer.toString(scenario.number()), scenario.name(), scenario.title())),
                            outages.stream().map(outage -> List.of("", outage.name(), outage.title())),
                            hostile.stream().map(scene -> List.of("", scene.name(), scene.title())))
                    .flatMap(Function.identity())
                    .toList());
            return;
        }
        OutageSuite outageSuite = new OutageSuite(
                console, options(), Optional.ofNullable(upgradeFrom).map(Path::toAbsolutePath));
        List<ScenarioResult> outcomes = new ArrayList<>();
        Consumer<ScenarioResult> listener = outcome -> {
            outcomes.add(outcome);
            console.stderr().println(ChaosTable.line(outcome));
        };
        if (!scenarios.isEmpty()) {
            new ChaosSuite(console, options()).run(scenarios, repeat, listener);
        }
        outageSuite.run(outages, this::seeds, listener);
        new SecuritySuite(console, shortened, agent, Optional.ofNullable(logs).map(Path::toAbsolutePath))
                .run(hostile, listener);
        console.println(json ? new String(JsonCodec.write(outcomes), StandardCharsets.UTF_8) : "");
        if (!json) {
            console.table(ChaosTable.rows(outcomes));
        }
        if (outcomes.stream().anyMatch(outcome -> !outcome.broken().isEmpty())) {
            throw new FleetException("Some checks failed. See the table for details.");
        }
    }

    /// These scenarios test security features, so an insecure fleet skips them by default.
    private List<SecurityScenario> attackScenarios() {
        return SecuritySuite.scenarios().stream()
                .filter(scene -> only.isEmpty() ? !badDay && !outagesOnly && !insecure : only.contains(scene.name()))
                .toList();
    }

    private List<OutageScenario> outages() {
        List<OutageScenario> selected = OutageSuite.scenarios().stream()
                .filter(outage -> only.isEmpty() ? !badDay : only.contains(outage.name()))
                .toList();
        for (String name : runs.keySet()) {
            if (selected.stream().noneMatch(outage -> outage.name().equals(name))) {
                throw new FleetException("--runs names " + name
                        + ", which is not a selected outage scenario. See ./bench chaos --outages --list.");
            }
        }
        return selected;
    }

    private List<Integer> seeds(OutageScenario outage) {
        return IntStream.range(seed, seed + runs.getOrDefault(outage.name(), repeat))
                .boxed()
                .toList();
    }

    private List<Scenario> scenarios(List<SecurityScenario> hostile, List<OutageScenario> outages) {
        if (only.isEmpty() && badDay) {
            return MistakeScenarios.scenarios();
        }
        if (only.isEmpty()) {
            return outagesOnly ? List.of() : ChaosSuite.scenarios();
        }
        List<String> names = new ArrayList<>(only);
        hostile.forEach(scene -> names.remove(scene.name()));
        outages.forEach(outage -> names.remove(outage.name()));
        return names.isEmpty() ? List.of() : ChaosSuite.named(names);
    }

    private ChaosSuite.Options options() {
        String lines = String.join("", agent.stream().map(line -> line + "\n").toList());
        return new ChaosSuite.Options(
                shortened, lines, Optional.ofNullable(logs).map(Path::toAbsolutePath), !insecure);
    }
}
