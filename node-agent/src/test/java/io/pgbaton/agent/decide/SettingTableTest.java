package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.report.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The settings of each mode and role, on node 2 with a lease of 3 s and an apply delay of one hour.
class SettingTableTest {

    private static final Map<String, String> VALUES = Map.of(
            "restart", "restart_after_crash=off",
            "timeline", "recovery_target_timeline=latest",
            "retry", "wal_retrieve_retry_interval=250ms",
            "timeout", "wal_receiver_timeout=3000ms",
            "delay", "recovery_min_apply_delay=1h",
            "slot", "primary_slot_name=repmgr_slot_2",
            "unlisted", "synchronized_standby_slots=barman");

    /// The operator has set `wal_retrieve_retry_interval`.
    private static final Map<String, String> FILE = Map.of(
            "restart_after_crash", "off",
            "wal_receiver_timeout", "3000ms",
            "wal_retrieve_retry_interval", "5s",
            "synchronized_standby_slots", "repmgr_slot_3, barman");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # mode              | view     | role      | required                                      | removed
            MANAGED             | steady   | primary   | restart timeline                              | timeout
            MANAGED             | steady   | fenced    | restart timeline retry timeout slot           |
            MANAGED             | electing | streaming | restart timeline retry timeout slot delay     |
            MANAGED             | none     | primary   |                                               |
            MANAGED             | removed  | streaming |                                               |
            PROVISIONAL         | steady   | primary   | restart timeline                              | timeout
            PROVISIONAL         | steady   | streaming | restart timeline retry timeout slot delay     |
            WITHOUT_KAFKA       | steady   | primary   | restart timeline                              | timeout
            WITHOUT_KAFKA       | steady   | streaming | restart timeline retry timeout slot delay     |
            WITHOUT_KAFKA       | none     | streaming |                                               |
            DETACHED            | detached | primary   |                                               | restart timeout
            DETACHED            | detached | streaming |                                               | restart timeout
            EXTERNAL            | removed  | streaming | restart timeline retry timeout delay unlisted |
            EXTERNAL            | none     | primary   |                                               |
            WAITING_FOR_PATRONI | steady   | primary   |                                               |
            WAITING_FOR_PATRONI | steady   | streaming |                                               |
            """)
    void plan(NodeMode mode, String view, String role, String required, String removed) {
        SettingPlan plan = SettingPlan.of(
                new Assignment(mode, AssignmentTest.view(view), Situations.ME),
                new SettingPlan.Server(
                        role.equals("primary") ? Role.PRIMARY : Role.STANDBY, role.equals("streaming"), FILE, true),
                3_000,
                Optional.of("1h"));

        assertThat(plan.required().entrySet())
                .map(Object::toString)
                .containsExactlyInAnyOrderElementsOf(values(required));
        assertThat(plan.removed())
                .isEqualTo(values(removed).stream()
                        .map(value -> value.split("=", -1)[0])
                        .toList());
    }

    private static List<String> values(String cell) {
        return cell == null
                ? List.of()
                : Stream.of(cell.split(" ")).map(VALUES::get).toList();
    }
}
