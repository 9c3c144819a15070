package io.pgbaton.fleet.chaos.security;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.client.WriteClient;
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
public final class SecurityTestbed {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final Fleet fleet;
    private final WriteClient client;
    private final boolean shortened;
    private final List<String> failures = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    SecurityTestbed(Fleet fleet, WriteClient client, boolean shortened) {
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
        if (!Deadline.in(TIMEOUT).await(condition)) {
            throw new FleetException("Timed out after " + TIMEOUT.toSeconds() + " s waiting for " + what);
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

    void awaitHealthy() {
        await("a primary with every standby streaming", () -> fleet.servers().isFullyStreaming(cluster()));
    }

    void expect(boolean condition, String message) {
        if (!condition) {
            failures.add(message);
        }
    }

    /// Adds a note to the scenario's result.
    void note(String text) {
        notes.add(text);
    }

    List<String> failures() {
        return failures;
    }

    List<String> notes() {
        return notes;
    }
}
