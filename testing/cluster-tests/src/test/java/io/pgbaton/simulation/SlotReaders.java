package io.pgbaton.simulation;

import io.pgbaton.agent.decide.SlotPlan;
import io.pgbaton.contracts.id.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/// Checks that no slot retains WAL for a reader that does not exist (rule R3).
public record SlotReaders(SimulatedCluster cluster) {

    /// Gives the agents time for a check. Every slot of a running server must then belong to a node that is configured
    /// to stream from it, or be a copy that its agent advances.
    public void check() {
        if (!cluster.reaches(_ -> orphan().isEmpty(), Duration.ofSeconds(15))) {
            throw new Violation("R3: " + orphan().orElseThrow() + ", which has no reader:  " + cluster.condition());
        }
    }

    private Optional<String> orphan() {
        return cluster.hosts().stream()
                .filter(host -> host.server().isUp())
                .flatMap(host -> host.server().files().slots.stream()
                        .filter(slot -> !hasReader(host, slot))
                        .map(slot -> "n" + host.node() + " keeps " + slot))
                .findFirst();
    }

    private boolean hasReader(SimulatedHost host, String slot) {
        NodeId upstream = host.server().files().upstream;
        boolean copies =
                !host.disk().detached && cluster.view().policy().overrides().copiesMemberSlots();
        return cluster.hosts().stream()
                .filter(reader ->
                        reader != host && SlotPlan.nameFor(reader.node()).equals(slot))
                .flatMap(reader -> Stream.ofNullable(reader.server().files().upstream))
                .anyMatch(source -> source.equals(host.node()) || (copies && source.equals(upstream)));
    }
}
