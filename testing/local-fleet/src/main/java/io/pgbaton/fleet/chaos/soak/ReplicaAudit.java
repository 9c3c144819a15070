package io.pgbaton.fleet.chaos.soak;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.PgbenchDatabase;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.process.ExternalCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks that all nodes have the same rows and pass `pg_amcheck`. No client may be writing.
record ReplicaAudit(PgbenchDatabase database) {

    private record Audited(NodePlan node, Set<String> tables, ExternalCommand.Result amcheck) {}

    List<String> violations(NodePlan primary) {
        database.awaitReplay(primary);
        // Platform threads inherit the network namespace.
        try (ExecutorService threads =
                Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
            List<CompletableFuture<Audited>> standbys = database.standbysOf(primary).stream()
                    .map(node -> CompletableFuture.supplyAsync(() -> audit(node), threads))
                    .toList();
            Audited expected = audit(primary);
            return Stream.concat(Stream.of(expected), standbys.stream().map(CompletableFuture::join))
                    .flatMap(audited -> compare(audited, expected).stream())
                    .toList();
        } catch (CompletionException e) {
            throw e.getCause() instanceof FleetException cause ? cause : e;
        }
    }

    private static List<String> compare(Audited audited, Audited primary) {
        List<String> violations = new ArrayList<>();
        if (!audited.tables().equals(primary.tables())) {
            violations.add(
                    audited.node().name() + " has " + audited.tables() + ", but the primary has " + primary.tables());
        }
        if (audited.amcheck().status() != 0) {
            violations.add("pg_amcheck failed on " + audited.node().name() + ": "
                    + audited.amcheck().output().strip());
        }
        return violations;
    }

    private Audited audit(NodePlan node) {
        String checksums = database.query(node, "SELECT tablename FROM pg_tables WHERE schemaname = 'public'").stream()
                .map(table -> "SELECT concat('" + table
                        + ": ', count(*), ' rows with checksum ', sum(hash_record_extended(t, 0))) FROM " + table
                        + " t")
                .collect(Collectors.joining(" UNION ALL "));
        return new Audited(
                node,
                new TreeSet<>(database.query(node, checksums)),
                ExternalCommand.tryToRun(
                        PgbenchDatabase.TIMEOUT,
                        database.command(node, Secrets.SUPERUSER, "pg_amcheck", "--heapallindexed")));
    }
}
