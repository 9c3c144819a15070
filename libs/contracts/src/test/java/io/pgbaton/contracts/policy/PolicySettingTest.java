package io.pgbaton.contracts.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.operation.OperationAction;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicySettingTest {

    @ParameterizedTest
    @CsvSource({
        "LEASE, 30 S, 30s",
        "lease, 120, 2min",
        "hang-timeout, 1500ms, 1500ms",
        "maximum_lag, 1GiB, 1024MB",
        "on_crash, Lossless_Failover, lossless-failover",
        "synchronous_mode, TRUE, on"
    })
    void normalizesValues(String name, String value, String stored) {
        assertThat(PolicySetting.named(name).canonical(value)).isEqualTo(stored);
    }

    @ParameterizedTest
    @CsvSource({"lease, 999ms", "lease, 6min", "maximum_lag, -1", "synchronous_standbys, 0", "on_crash, ''", "ttl, 3s"})
    void namesTheInvalidSetting(String name, String value) {
        assertThatThrownBy(() -> PolicySetting.named(name).canonical(value)).hasMessageContaining(name);
    }

    @Test
    void storedFormKeepsTheValue() {
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            long millis = 250L * random.nextInt(4, 1_201);
            long bytes = random.nextLong(1L << 24) << random.nextInt(24);
            PolicyOverrides policy = new PolicyOverrides(
                    Map.of(
                            "lease",
                            PolicySetting.LEASE.canonical(millis + "ms"),
                            "maximum_lag",
                            PolicySetting.MAXIMUM_LAG.canonical(Long.toString(bytes))),
                    null);

            assertThat(policy.leaseMillis(0)).isEqualTo(millis);
            assertThat(policy.maximumLag()).contains(bytes);
        }
    }

    @Test
    void resetsMinimumWithItsMode() {
        PolicyOverrides policy =
                new PolicyOverrides(Map.of("synchronous_mode", "strict", "synchronous_minimum", "1"), null);

        assertThat(policy.changed(Map.of(), List.of("lease"))).isEqualTo(policy);
        assertThat(policy.changed(Map.of(), List.of("synchronous_mode"))).isEqualTo(PolicyOverrides.NONE);
    }

    /// The first readers of `set-policy` reject a record that names the minimum, but accept an unknown type.
    @ParameterizedTest
    @CsvSource({
        "synchronous_standbys, lease, set-policy",
        "synchronous_minimum, lease, set-policy-2",
        "synchronous_standbys, synchronous_minimum, set-policy-2",
        "synchronous_minimum, maintenance_window, set-policy-3"
    })
    void changeOfMinimumHasItsOwnType(String set, String unset, String type) {
        OperationAction change = new OperationAction.SetPolicy(Map.of(set, "1"), List.of(unset));
        byte[] json = JsonCodec.write(change);

        assertThat(new String(json, StandardCharsets.UTF_8))
                .isEqualTo("{\"type\":\"%s\",\"set\":{\"%s\":\"1\"},\"unset\":[\"%s\"]}", type, set, unset);
        assertThat(JsonCodec.read(json, OperationAction.class)).isEqualTo(new JsonCodec.Known<>(change));
    }

    @Test
    void remembersLongestFormerLease() {
        PolicyOverrides policy = new PolicyOverrides(Map.of("lease", "30s"), null)
                .changed(Map.of("lease", "10s"), List.of())
                .changed(Map.of(), List.of("lease"));

        assertThat(policy.leaseMillis(3_000)).isEqualTo(3_000);
        assertThat(policy.longestLeaseMillis(3_000)).isEqualTo(30_000);
    }
}
