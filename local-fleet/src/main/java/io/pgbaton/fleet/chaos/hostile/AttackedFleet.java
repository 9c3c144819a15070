package io.pgbaton.fleet.chaos.hostile;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.ask.FailoverApi;
import io.pgbaton.fleet.client.Writer;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.run.Fleet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/// The environment of a security scenario: a fleet and a continuously writing client. Failed checks are collected,
/// so that one run reports all of them.
public final class AttackedFleet {

    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final Fleet fleet;
    private final Writer client;
    private final boolean shortened;
    private final List<String> wrong = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    AttackedFleet(Fleet fleet, Writer client, boolean shortened) {
        this.fleet = fleet;
        this.client = client;
        this.shortened = shortened;
    }

    Fleet fleet() {
        return fleet;
    }

    ClusterPlan cluster() {
        return fleet.plan().clusters().getFirst();
    }

    FailoverApi failover() {
        return new FailoverApi(fleet.login());
    }

    NodePlan primary() {
        return fleet.servers().requirePrimary(cluster());
    }

    List<NodePlan> standbys() {
        NodePlan primary = primary();
        return cluster().nodes().stream().filter(node -> !node.equals(primary)).toList();
    }

    boolean isShortened() {
        return shortened;
    }

    /// Waits for `full`, or for `brief` in a shortened run.
    void hold(Duration full, Duration brief) {
        Deadline.in(shortened ? brief : full).await(() -> false);
    }

    void await(String what, BooleanSupplier condition) {
        if (!Deadline.in(PATIENCE).await(condition)) {
            throw new FleetException("Timed out after " + PATIENCE.toSeconds() + " s waiting for " + what);
        }
    }

    /// Waits until the client writes to a server other than `old`.
    void awaitWritesElsewhere(NodePlan old) {
        int before = client.acknowledged();
        await("acknowledged writes on a server other than " + old.label(), () -> {
            var log = client.log();
            return log.size() > before + 20
                    && log.subList(log.size() - 20, log.size()).stream()
                            .noneMatch(row -> row.node().equals(old.name()));
        });
    }

    void awaitWhole() {
        await("a primary with every standby streaming", () -> fleet.servers().isWhole(cluster()));
    }

    void expect(boolean holds, String otherwise) {
        if (!holds) {
            wrong.add(otherwise);
        }
    }

    /// Adds a note to the scenario's result.
    void note(String words) {
        notes.add(words);
    }

    List<String> wrong() {
        return wrong;
    }

    List<String> notes() {
        return notes;
    }
}
