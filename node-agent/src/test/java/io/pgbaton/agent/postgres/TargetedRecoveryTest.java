package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.agent.config.ManagedSettings;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests how a restored backup, which contains the agent's overrides, is configured (rule C1).
class TargetedRecoveryTest {

    private static final String RESTORE = "restore_command";
    private static final String FILTERED = "case %f in *.history) exit 1;; esac; cp /archive/%f %p";

    private final Map<String, String> postgresqlConf = new HashMap<>(Map.of("data_directory", "/data"));

    private AutoConf autoConf;
    private Path signal;
    private TargetedRecovery recovery;

    @BeforeEach
    void restoreBackup(@TempDir Path data) throws IOException {
        DataDirectory directory = new DataDirectory(data);
        autoConf = directory.autoConf();
        for (String target : ManagedSettings.RECOVERY_TARGETS) {
            autoConf.set(Map.of(target, ""));
        }
        autoConf.set(Map.of("recovery_target_timeline", "latest", "primary_conninfo", "host=n1"));
        signal = Files.createFile(data.resolve("recovery.signal"));
        recovery = new TargetedRecovery(directory);
    }

    private String configured(String name) {
        return autoConf.get(name).orElse(postgresqlConf.getOrDefault(name, ""));
    }

    private boolean prepare() throws IOException {
        return recovery.prepare(this::configured);
    }

    @Test
    void honorsTargetBehindEmptyOverrides() throws IOException {
        postgresqlConf.putAll(Map.of(
                "recovery_target_name", "before",
                "recovery_target_timeline", "2",
                "recovery_target_action", "promote"));

        assertThat(prepare()).isTrue();

        assertThat(configured("recovery_target_name")).isEqualTo("before");
        assertThat(configured("recovery_target_timeline")).isEqualTo("2");
        assertThat(configured("recovery_target_action")).isEqualTo("pause");
        assertThat(configured("primary_conninfo")).isEmpty();
        assertThat(recovery.isRequested(ServerState.RUNNING, Role.STANDBY)).isTrue();
    }

    @Test
    void signalWithoutTargetIsOrdinaryStart() throws IOException {
        assertThat(prepare()).isFalse();

        assertThat(signal).doesNotExist();
        assertThat(configured("primary_conninfo")).isEqualTo("host=n1");
        assertThat(recovery.isRequested(ServerState.STOPPED, Role.STANDBY)).isFalse();
    }

    @Test
    void targetWithoutSignalIsLeftover() throws IOException {
        Files.delete(signal);
        autoConf.set(Map.of("recovery_target_name", "before"));

        assertThat(prepare()).isFalse();
        assertThat(recovery.isRequested(ServerState.RUNNING, Role.STANDBY)).isFalse();
    }

    @Test
    void invalidConfigurationDoesNotCancelRecovery() {
        assertThatThrownBy(() -> recovery.prepare(_ -> "")).hasMessageContaining("configuration is invalid");

        assertThat(signal).exists();
    }

    @Test
    void unwrapsRestoreCommandSoThatHistoryFilesAreRestored() throws IOException {
        autoConf.set(Map.of("recovery_target_name", "before", RESTORE, FILTERED));

        assertThat(prepare()).isTrue();

        assertThat(configured(RESTORE)).isEqualTo("cp /archive/%f %p");
    }

    @Test
    void prefersOperatorsRestoreCommandToWrappedOne() throws IOException {
        autoConf.set(Map.of("recovery_target_name", "before", RESTORE, FILTERED));
        postgresqlConf.put(RESTORE, "cp /other/%f %p");

        assertThat(prepare()).isTrue();

        assertThat(configured(RESTORE)).isEqualTo("cp /other/%f %p");
    }

    @Test
    void finishHidesTargetFromLaterStarts() throws IOException {
        postgresqlConf.putAll(Map.of("recovery_target_name", "before", "recovery_target_timeline", "2"));
        assertThat(prepare()).isTrue();

        recovery.finish();

        assertThat(signal).doesNotExist();
        assertThat(configured("recovery_target_name")).isEmpty();
        assertThat(configured("recovery_target_timeline")).isEqualTo("latest");
        assertThat(autoConf.get("recovery_target_action")).isEmpty();
    }
}
