package io.pgbaton.monitor.findings;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.diagnose.Diagnosis;
import io.pgbaton.monitor.diagnose.ledger.FindingChange;
import io.pgbaton.monitor.diagnose.ledger.FindingKey;
import io.pgbaton.monitor.diagnose.ledger.FindingLedger;
import io.pgbaton.monitor.diagnose.ledger.OpenFinding;
import io.pgbaton.monitor.fleet.ClusterNow;
import io.pgbaton.monitor.history.table.FindingTable;
import io.pgbaton.monitor.history.table.HistoryDatabase;
import io.pgbaton.monitor.history.table.UnsentEvents;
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
    private final EventWriter bus;
    private final FindingLedger ledger = new FindingLedger();

    FindingReporter(HistoryDatabase database, EventWriter bus) {
        this.database = database;
        this.bus = bus;
    }

    /// Resets the timers. Called while the fleet state is stale.
    void pause() {
        ledger.forget();
    }

    /// Returns the open findings. The fleet is read after the database query, which may be slow.
    List<OpenFinding> look(Supplier<List<ClusterNow>> fleet) throws SQLException {
        List<OpenFinding> open = database.transact(FindingTable::open);
        Map<ClusterId, List<OpenFinding>> byCluster =
                open.stream().collect(Collectors.groupingBy(OpenFinding::cluster));
        List<FindingChange> changes = fleet.get().stream()
                .flatMap(now ->
                        ledger.look(now, byCluster.getOrDefault(now.picture().cluster(), List.of())).stream())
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
            case FindingChange.Opens(var now, var found) -> {
                OpenFinding opened = new OpenFinding(
                        UUID.randomUUID().toString(),
                        now.picture().cluster(),
                        FindingKey.of(found),
                        found.kind().severity(),
                        now.asOf(),
                        found.sentence());
                if (FindingTable.open(connection, opened, found.figure()) && emitsEvents(opened)) {
                    UnsentEvents.add(connection, FindingEvents.opened(now, found, opened));
                }
            }
            case FindingChange.Resolves(var now, var over) -> {
                if (FindingTable.resolve(connection, over, now.asOf()) && emitsEvents(over)) {
                    UnsentEvents.add(
                            connection, FindingEvents.resolved(now, over, FindingTable.figure(connection, over)));
                }
            }
        }
    }

    /// An event would open an incident for every subscription without a minimum severity.
    private static boolean emitsEvents(OpenFinding finding) {
        return !Diagnosis.isAdvice(finding.key().finding());
    }

    /// Publishes pending events. Events that Kafka does not acknowledge are retried on the next call.
    void tell() throws SQLException {
        database.transact(connection -> {
            List<ClusterEvent> waiting = UnsentEvents.take(connection);
            if (!waiting.isEmpty()) {
                UnsentEvents.remove(connection, bus.write(waiting));
            }
            return waiting.size();
        });
    }
}
