package io.pgbaton.monitor.findings;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.diagnose.Diagnosis;
import io.pgbaton.monitor.diagnose.FindingChange;
import io.pgbaton.monitor.diagnose.FindingDebouncer;
import io.pgbaton.monitor.diagnose.FindingKey;
import io.pgbaton.monitor.diagnose.OpenFinding;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.history.table.EventOutbox;
import io.pgbaton.monitor.history.table.FindingTable;
import io.pgbaton.monitor.history.table.HistoryDatabase;
import io.pgbaton.service.EventWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Evaluates the fleet, opens and resolves findings in the history database, and publishes their events. Only the
/// database holds the open findings, so a restarted or second monitor continues from the same state. While the
/// database is unavailable, changes are deferred.
final class FindingReporter {

    private final HistoryDatabase database;
    private final EventWriter eventWriter;
    private final FindingDebouncer debouncer = new FindingDebouncer();

    FindingReporter(HistoryDatabase database, EventWriter eventWriter) {
        this.database = database;
        this.eventWriter = eventWriter;
    }

    /// Resets the timers. Called while the fleet state is stale.
    void pause() {
        debouncer.reset();
    }

    /// Returns the open findings. The fleet is read after the database query, which may be slow.
    List<OpenFinding> evaluate(Supplier<List<ClusterSnapshot>> fleet) throws SQLException {
        List<OpenFinding> open = database.transact(FindingTable::open);
        Map<ClusterId, List<OpenFinding>> byCluster =
                open.stream().collect(Collectors.groupingBy(OpenFinding::cluster));
        List<FindingChange> changes = fleet.get().stream()
                .filter(now -> !now.isStale())
                .flatMap(now ->
                        debouncer
                                .evaluate(
                                        now, byCluster.getOrDefault(now.state().cluster(), List.of()))
                                .stream())
                .toList();
        if (changes.isEmpty()) {
            return open;
        }
        return database.transact(connection -> {
            for (FindingChange change : changes) {
                store(connection, change);
            }
            return FindingTable.open(connection);
        });
    }

    private static void store(Connection connection, FindingChange change) throws SQLException {
        switch (change) {
            case FindingChange.Opened(var now, var found) -> {
                OpenFinding opened = new OpenFinding(
                        UUID.randomUUID().toString(),
                        now.state().cluster(),
                        FindingKey.of(found),
                        found.kind().severity(),
                        now.asOf(),
                        found.sentence());
                if (FindingTable.open(connection, opened, found.measurement()) && emitsEvents(opened)) {
                    EventOutbox.add(connection, FindingEvents.opened(now, found, opened));
                }
            }
            case FindingChange.Resolved(var now, var finding) -> {
                if (FindingTable.resolve(connection, finding, now.asOf()) && emitsEvents(finding)) {
                    EventOutbox.add(
                            connection, FindingEvents.resolved(now, finding, FindingTable.figure(connection, finding)));
                }
            }
        }
    }

    /// An event would open an incident for every subscription without a minimum severity.
    private static boolean emitsEvents(OpenFinding finding) {
        return !Diagnosis.isAdvice(finding.key().finding());
    }

    /// Publishes pending events. Events that Kafka does not acknowledge are retried on the next call.
    void publish() throws SQLException {
        database.transact(connection -> {
            List<ClusterEvent> unsent = EventOutbox.take(connection);
            if (!unsent.isEmpty()) {
                EventOutbox.remove(connection, eventWriter.write(unsent));
            }
            return unsent.size();
        });
    }
}
