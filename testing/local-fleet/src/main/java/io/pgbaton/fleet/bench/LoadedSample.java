package io.pgbaton.fleet.bench;

import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.fleet.chaos.ClientImpact;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// One primary change under pgbench. `client` is its effect on a client with open connections to all nodes.
/// `phases` and `answers` are those of the failover service's [Explanation]; a script has only phases.
public record LoadedSample(
        ClientImpact client, ThroughputDip pgbench, Map<String, Long> phases, List<Explanation.Answer> answers) {

    String summary() {
        return "write gap " + client.gapMillis() + " ms"
                + phases.entrySet().stream()
                        .sorted(Map.Entry.comparingByValue())
                        .map(phase -> ", " + phase.getKey() + " " + phase.getValue())
                        .collect(Collectors.joining())
                + "; pgbench gap " + pgbench.gapMillis() + " ms"
                + answers.stream()
                        .map(answer -> "; " + answer.name() + " responded at " + answer.readMillis() + " "
                                + new TreeMap<>(answer.steps()))
                        .collect(Collectors.joining());
    }
}
