package io.pgbaton.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.fleet.FleetSelector;
import io.pgbaton.contracts.fleet.OperationRequest;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.report.ArchiveBacklog;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.vitals.Binaries;
import io.pgbaton.contracts.vitals.ServerVitals;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Optional fields are absent from the JSON of earlier versions, and are not written while they are empty.
class OptionalFieldsTest {

    private static final ClusterId ORDERS = new ClusterId("orders");
    private static final NodeId NODE = new NodeId(2);
    private static final Lsn LSN = new Lsn(0x3000000);
    private static final ArchiveBacklog BACKLOG = new ArchiveBacklog(LSN, new Timeline(2));
    private static final Readiness.Spare SPARE = new Readiness.Spare(8, 8, 1000);
    private static final ServerVitals.Ages AGES = new ServerVitals.Ages(1, 2);
    private static final FleetSelector ALL = new FleetSelector("*", Map.of(), null);
    private static final OperationAction DRILL = new OperationAction.Drill();
    private static final Operation.Stages STAGES = new Operation.Stages(3, 60);

    /// A value with and without the optional `fields`.
    record Case(Object empty, Object full, List<String> fields) {}

    static List<Case> cases() {
        Heartbeat.Wal wal = new Heartbeat.Wal(new Timeline(2), LSN, LSN, null, null);
        List<ServerVitals.LogicalSlot> slots = List.of(new ServerVitals.LogicalSlot("billing", true));
        return List.of(
                new Case(wal, wal.with(BACKLOG), List.of("unarchived")),
                new Case(new ArchiveBacklog(LSN, null), BACKLOG, List.of("history")),
                new Case(
                        new Decision.Promote(ORDERS, 4, new Term(2), NODE, null),
                        new Decision.Promote(ORDERS, 4, new Term(2), NODE, null, BACKLOG),
                        List.of("unarchived")),
                new Case(
                        new Readiness(null, 0, 0, SPARE),
                        new Readiness(null, 0, 0, SPARE, null, null, "permission denied"),
                        List.of("promotionBlocker")),
                new Case(
                        new ServerVitals(List.of(), List.of(), null, AGES, Map.of()),
                        new ServerVitals(List.of(), List.of(), null, AGES, Map.of(), slots, List.of("port"), 3L),
                        List.of("logicalSlots", "pendingRestart", "unloggedRelations")),
                new Case(
                        new ServerVitals(List.of(), List.of(), null, AGES, Map.of()),
                        new ServerVitals(
                                List.of(),
                                List.of(),
                                null,
                                AGES,
                                Map.of(),
                                List.of(),
                                List.of(),
                                null,
                                null,
                                null,
                                List.of(),
                                new Binaries(List.of())),
                        List.of("binaries")),
                new Case(
                        new OperationAction.Restart(true, false),
                        new OperationAction.Restart(true, true),
                        List.of("restart-2")),
                new Case(
                        new OperationRequest(null, null, null, ALL, DRILL, null, null),
                        new OperationRequest(null, null, null, ALL, DRILL, null, null, true, STAGES),
                        List.of("ignoreWindow", "stages")),
                new Case(
                        OperationTask.enrolled(
                                new Operation(new RequestId("op"), "alice", Instant.EPOCH, DRILL, 1, 1, null), 0),
                        OperationTask.enrolled(
                                        new Operation(
                                                new RequestId("op"),
                                                "alice",
                                                Instant.EPOCH,
                                                DRILL,
                                                1,
                                                1,
                                                null,
                                                true,
                                                STAGES),
                                        0)
                                .withDue(Instant.EPOCH)
                                .withChanged(Instant.EPOCH),
                        List.of("ignoreWindow", "stages", "due", "changed")),
                new Case(
                        new Request.ReregisterPrimary(NODE, null),
                        new Request.ReregisterPrimary(NODE, true),
                        List.of("unreachableStopped")),
                new Case(
                        new Request.RemoveCluster(null),
                        new Request.RemoveCluster(true),
                        List.of("unreachableStopped")));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void writesFieldsOnlyWhenSetAndReadsBothForms(Case sample) {
        assertThat(json(sample.empty())).doesNotContain(sample.fields());
        assertThat(json(sample.full())).contains(sample.fields());
        for (Object value : List.of(sample.empty(), sample.full())) {
            Object read = JsonCodec.read(JsonCodec.write(value), value.getClass());
            assertThat(read).isEqualTo(new JsonCodec.Known<>(value));
        }
    }

    private static String json(Object value) {
        return new String(JsonCodec.write(value), StandardCharsets.UTF_8);
    }
}
