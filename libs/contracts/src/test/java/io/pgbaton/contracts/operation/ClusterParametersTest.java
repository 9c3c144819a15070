package io.pgbaton.contracts.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.json.JsonCodec;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ClusterParametersTest {

    private static ClusterParameters change(ClusterParameters before, OperationAction action) {
        return before.changedBy(operation("op" + before.revision(), action), Instant.EPOCH);
    }

    private static Operation operation(String id, OperationAction action) {
        return new Operation(new RequestId(id), "alice", Instant.EPOCH, action, 1, 1, null);
    }

    @Test
    void rollbackReachesEveryKeptRevision() {
        SplittableRandom random = new SplittableRandom(1);
        List<ClusterParameters> all = new ArrayList<>(List.of(ClusterParameters.NONE));
        for (int round = 0; round < 30; round++) {
            all.add(change(
                    all.getLast(),
                    new OperationAction.Configure(
                            Map.of("P" + random.nextInt(4), "x".repeat(random.nextInt(3))),
                            List.of(),
                            random.nextInt(5) == 0)));
        }
        for (ClusterParameters earlier : all.subList(10, 31)) {
            assertThat(change(all.getLast(), new OperationAction.Rollback(earlier.revision(), null))
                            .values())
                    .isEqualTo(earlier.values());
            assertThat(JsonCodec.read(JsonCodec.write(earlier), ClusterParameters.class))
                    .isEqualTo(new JsonCodec.Known<>(earlier));
        }
        assertThatThrownBy(() -> change(all.getLast(), new OperationAction.Rollback(9L, null)))
                .hasMessageContaining("10 to 30");
    }

    @Test
    void retriesDoNotChangeWhatIsRolledBack() {
        Operation rollback = operation("undo", new OperationAction.Rollback(null, null));
        ClusterParameters set =
                change(ClusterParameters.NONE, new OperationAction.Configure(Map.of("a", "1"), List.of(), null));

        assertThat(change(set, new OperationAction.Configure(set.values(), List.of(), null))
                        .changedBy(rollback, Instant.EPOCH)
                        .after(rollback))
                .isEmpty();
    }

    @Test
    void refusesTextThatCouldAddAnotherSetting() {
        assertThatThrownBy(() -> ParameterSyntax.settings(Map.of("a", "1\nb = 2")))
                .hasMessageContaining("one line");
        assertThatThrownBy(() -> ParameterSyntax.settings(Map.of("a = 1 #", "")))
                .hasMessageContaining("invalid parameter name");
        assertThatThrownBy(() -> ParameterSyntax.settings(Map.of("a", "x".repeat(8_000))))
                .hasMessageContaining("limited");
    }

    @Test
    void readsActionOfNewerVersion() {
        assertThat(JsonCodec.read(
                        "{\"type\":\"vacuum\",\"full\":true}".getBytes(StandardCharsets.UTF_8), OperationAction.class))
                .isEqualTo(new JsonCodec.Known<>(new OperationAction.Unsupported()));
    }
}
