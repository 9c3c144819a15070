package io.pgbaton.monitor.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.fleet.AuditEntry;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.monitor.fixture.HistorySchema;
import io.pgbaton.monitor.fixture.Views;
import io.pgbaton.monitor.fleet.EventFilter;
import io.pgbaton.monitor.history.table.Partitions;
import io.pgbaton.monitor.history.table.StoredOffsets.Span;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealPostgres
@Tag("monitor")
class AuditTest {

    private final PostgresServer server;

    AuditTest(PostgresServer server) {
        this.server = server;
    }

    @BeforeEach
    void empty() {
        HistorySchema.drop(server);
    }

    /// Returns a new monitor instance that shares the database.
    private History monitor() {
        return new History(HistorySchema.open(server), new Partitions(), new SimpleMeterRegistry());
    }

    private static ClusterEvent event(String cluster, String id, EventKind kind) {
        return Views.event(cluster, id, kind, "Access granted to alice: switchover of Örders", Instant.now());
    }

    private static boolean isIntact(List<? extends AuditEntry> entries) {
        AuditEntry last = AuditEntry.NONE;
        for (AuditEntry entry : entries) {
            if (!entry.follows(last)) {
                return false;
            }
            last = entry;
        }
        return true;
    }

    @Test
    void concurrentMonitorsWriteOneChain() throws Exception {
        List<History> monitors = List.of(monitor(), monitor());
        for (History monitor : monitors) {
            monitor.storeEvents(List.of(event("orders", "first", EventKind.ACCESS_GRANTED)), Span.NONE);
        }
        try (ExecutorService threads = Executors.newFixedThreadPool(monitors.size())) {
            List<Future<?>> written = new ArrayList<>();
            for (History monitor : monitors) {
                written.add(threads.submit(() -> {
                    for (int batch = 0; batch < 20; batch++) {
                        monitor.storeEvents(
                                List.of(
                                        event("orders", "a-" + batch, EventKind.ACCESS_GRANTED),
                                        event("orders", "b-" + batch, EventKind.SERVER_UP),
                                        event("billing", "c-" + batch, EventKind.ACCESS_DENIED)),
                                Span.NONE);
                    }
                    return null;
                }));
            }
            for (Future<?> each : written) {
                each.get();
            }
        }

        List<AuditEntry> entries = monitors.getFirst().audit(OptionalLong.of(0), 1_000);
        assertThat(entries)
                .hasSize(41)
                .satisfies(all -> assertThat(isIntact(all)).isTrue());
        assertThat(monitors.getLast().audit(OptionalLong.empty(), 2))
                .containsExactly(entries.getLast(), entries.get(39));
        assertThat(server.query("SELECT count(*) FROM repmgr.audit_events WHERE cluster = 'billing'"))
                .isEqualTo("20");
    }

    @Test
    void rejectsChangesAndDetectsTampering() throws Exception {
        History monitor = monitor();
        monitor.storeEvents(
                List.of(
                        event("orders", "1", EventKind.ACCESS_GRANTED),
                        event("orders", "2", EventKind.ACCESS_DENIED),
                        event("orders", "3", EventKind.ACCESS_GRANTED)),
                Span.NONE);

        for (String change :
                List.of("UPDATE repmgr.audit SET event = ''", "DELETE FROM repmgr.audit", "TRUNCATE repmgr.audit")) {
            assertThatThrownBy(() -> server.execute(change)).hasStackTraceContaining("only ever added to");
        }

        server.execute("ALTER TABLE repmgr.audit DISABLE TRIGGER audit_stays");
        server.execute("UPDATE repmgr.audit SET event = replace(event, 'alice', 'mallory') WHERE position = 2");
        assertThat(isIntact(monitor.audit(OptionalLong.of(0), 9))).isFalse();
        server.execute("DELETE FROM repmgr.audit WHERE position = 2");
        assertThat(isIntact(monitor.audit(OptionalLong.of(0), 9))).isFalse();
    }

    @Test
    void restrictsEventsToVisibleClusters() throws Exception {
        History monitor = monitor();
        monitor.storeEvents(
                List.of(
                        event("orders", "1", EventKind.SERVER_UP),
                        event("billing", "2", EventKind.SERVER_UP),
                        event(ClusterId.FLEET.name(), "3", EventKind.ACCESS_DENIED)),
                Span.NONE);

        EventFilter all = new EventFilter(Optional.empty(), Optional.empty(), Optional.empty(), 9);
        assertThat(monitor.events(all)).extracting(ClusterEvent::id).containsExactly("3", "2", "1");
        assertThat(monitor.events(new EventFilter(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        9,
                        Optional.of(Set.of(new ClusterId("orders"), new ClusterId("stock"))),
                        Map.of())))
                .extracting(ClusterEvent::id)
                .containsExactly("1");
    }
}
