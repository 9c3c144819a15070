package io.pgbaton.fleet.plan;

import java.util.List;
import java.util.stream.Stream;

/// One cluster. `nodes` run PostgreSQL, and the first of them is the initial primary; `witnesses` run only an agent.
public record ClusterPlan(String name, List<NodePlan> nodes, List<NodePlan> witnesses) {

    public ClusterPlan {
        nodes = List.copyOf(nodes);
        witnesses = witnesses == null ? List.of() : List.copyOf(witnesses);
    }

    public NodePlan firstPrimary() {
        return nodes.getFirst();
    }

    public List<NodePlan> firstStandbys() {
        return nodes.subList(1, nodes.size());
    }

    /// Every host that runs an agent: the nodes and the witnesses.
    public List<NodePlan> members() {
        return Stream.concat(nodes.stream(), witnesses.stream()).toList();
    }

    /// The same cluster with a witness instead of its last standby.
    ClusterPlan withLastAsWitness() {
        return new ClusterPlan(name, nodes.subList(0, nodes.size() - 1), List.of(nodes.getLast()));
    }
}
