package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.HostFleet;
import io.pgbaton.fleet.hosts.Network;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/// Runs each fault on a newly started fleet, so that no process has warmed up. `secured` selects production
/// security settings.
public record ColdRounds(int rounds, Duration settle, boolean secured, Optional<Path> logs, ConsoleOutput console) {

    public List<ColdTableRow> rows(List<ColdFault> faults, Consumer<String> progress) {
        Map<ColdFault, List<ColdRound>> results = new EnumMap<>(ColdFault.class);
        List<ColdFault> compared =
                faults.stream().filter(fault -> fault != ColdFault.AGENT_KILLED).toList();
        List<ColdTableRow> busy = new ArrayList<>();
        HostFleet.withHosts((network, root) -> {
            for (int round = 1; round <= rounds; round++) {
                for (ColdFault fault : compared) {
                    on(network, root, fault, fleet -> ColdFaultSeries.on(fleet, fault, settle))
                            .ifPresentOrElse(
                                    result -> {
                                        progress.accept(result.summary());
                                        results.computeIfAbsent(fault, _ -> new ArrayList<>())
                                                .add(result);
                                    },
                                    () -> progress.accept(fault.label() + ": this round failed to run"));
                }
            }
            if (compared.size() < faults.size()) {
                on(network, root, ColdFault.AGENT_KILLED, fleet -> new BusyHostBench(fleet, console).row(settle))
                        .ifPresent(busy::add);
            }
        });
        List<ColdTableRow> lines = new ArrayList<>();
        results.forEach((fault, faultRounds) -> lines.add(ColdRow.of(fault, faultRounds)));
        lines.addAll(busy);
        return lines;
    }

    private HostFleet.Shape shape() {
        return new HostFleet.Shape(1, 1, Set.of(), "", secured);
    }

    /// Logs and skips a round that fails, so that the other rounds are still reported.
    private <T> Optional<T> on(Network network, Path root, ColdFault fault, Function<HostFleet, T> round) {
        try (HostFleet fleet = HostFleet.on(network, root.resolve("fleet"), shape(), console)) {
            try {
                return Optional.of(round.apply(fleet));
            } catch (FleetException e) {
                console.println(fault.label() + ": " + e.getMessage());
                return Optional.empty();
            } finally {
                logs.ifPresent(directory -> fleet.copyLogs(directory.resolve(fault.name() + "-" + System.nanoTime())));
            }
        }
    }
}
