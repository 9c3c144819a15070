package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OverruleRulesTest {

    private static final SettingOverrideRules.Context ELECTABLE = new SettingOverrideRules.Context(15, true, false);

    private static List<SettingOverride> of(SettingOverrideRules.Context heir, Map<String, String> found) {
        return SettingOverrideRules.of(heir, name -> found.getOrDefault(name, ""));
    }

    @ParameterizedTest
    @CsvSource({
        "recovery_target, immediate, ''",
        "recovery_target_lsn, 0/3000000, ''",
        "recovery_target_name, before, ''",
        "recovery_target_time, 2020-01-01, ''",
        "recovery_target_xid, 700, ''",
        "recovery_target_timeline, 3, latest",
        "hot_standby, off, on",
        "hot_standby, F, on",
        "recovery_min_apply_delay, 30min, 0",
        "promote_trigger_file, /tmp/promote, ''"
    })
    void overridesAndReportsUnsafeStandbySettings(String name, String value, String expected) {
        assertThat(of(ELECTABLE, Map.of(name, value))).singleElement().satisfies(overruled -> {
            assertThat(overruled.set()).isEqualTo(expected);
            assertThat(overruled.message())
                    .startsWith(name + " = '" + value + "' in the PostgreSQL configuration is overridden");
        });
    }

    @Test
    void leavesCorrectSettingsUnchanged() {
        assertThat(of(
                        ELECTABLE,
                        Map.of(
                                "hot_standby",
                                "on",
                                "recovery_target_timeline",
                                "latest",
                                "recovery_min_apply_delay",
                                "0")))
                .isEmpty();
    }

    @Test
    void preventsRestoringHistoryFilesFromArchive() {
        SettingOverride first =
                of(ELECTABLE, Map.of("restore_command", "cp /archive/%f %p")).getFirst();
        assertThat(first.set()).isEqualTo("case %f in *.history) exit 1;; esac; cp /archive/%f %p");
        assertThat(of(ELECTABLE, Map.of("restore_command", first.set()))).isEmpty();
        // the agent set the command itself, or the copy must become consistent first
        assertThat(of(new SettingOverrideRules.Context(15, true, true), Map.of("restore_command", "cp /archive/%f %p")))
                .isEmpty();
    }

    @Test
    void allowsApplyDelayOnIntentionallyDelayedStandby() {
        assertThat(of(new SettingOverrideRules.Context(15, false, false), Map.of("recovery_min_apply_delay", "1h")))
                .isEmpty();
    }

    @Test
    void neverWritesSettingRemovedFromPostgres() {
        assertThat(of(new SettingOverrideRules.Context(16, true, false), Map.of("promote_trigger_file", "/tmp/x")))
                .isEmpty();
    }
}
