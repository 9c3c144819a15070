package io.pgbaton.agent.postgres;

import io.pgbaton.agent.config.ManagedSettings;
import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A deliberate point-in-time recovery: `recovery.signal` together with a recovery target (rule C1). The server runs
/// as a standby without an upstream and pauses at the target, where an operator can inspect it.
public record TargetedRecovery(DataDirectory directory) {

    private static final String ACTION = "recovery_target_action";
    private static final String TIMELINE = "recovery_target_timeline";
    private static final String RESTORE = "restore_command";

    /// For a stopped server, the signal file is enough. [#prepare] then looks for the target.
    public boolean isRequested(ServerState state, @Nullable Role role) {
        if (!Files.exists(signal())) {
            return false;
        }
        return switch (state) {
            case STOPPED, CRASHED -> true;
            case NO_DATA, REBUILDING -> false;
            case STARTING, STOPPING -> isConfigured();
            case RUNNING, HUNG -> role != Role.PRIMARY && isConfigured();
        };
    }

    private boolean isConfigured() {
        AutoConf file = directory.autoConf();
        return file.get(ACTION).filter("pause"::equals).isPresent()
                || ManagedSettings.RECOVERY_TARGETS.stream()
                        .anyMatch(name -> !file.get(name).orElse("").isEmpty());
    }

    /// Configures a stopped server for the recovery. Returns false if it has no target and starts as an ordinary
    /// standby. `configured` returns the value of a setting according to all configuration files.
    public boolean prepare(UnaryOperator<String> configured) throws IOException {
        if (!Files.exists(signal())) {
            return false;
        }
        // The backup contains the agent's overrides, which would hide the operator's settings in other files.
        AutoConf file = directory.autoConf();
        for (String target : ManagedSettings.RECOVERY_TARGETS) {
            removeIf(target, String::isEmpty);
        }
        if (!isConfigured()
                && ManagedSettings.RECOVERY_TARGETS.stream().map(configured).allMatch(String::isEmpty)) {
            // An invalid configuration has no readable target either, and must not cancel the recovery.
            if (configured.apply("data_directory").isEmpty()) {
                throw new IOException(
                        "recovery.signal exists, but the PostgreSQL configuration is invalid; run postgres -C recovery_target to see the error");
            }
            DurableFiles.delete(signal());
            return false;
        }
        removeIf(TIMELINE, "latest"::equals);
        String restore = file.get(RESTORE).orElse("");
        removeIf(RESTORE, command -> !command.equals(SettingOverrideRules.unfiltered(command)));
        if (!restore.isEmpty() && configured.apply(RESTORE).isEmpty()) {
            file.set(Map.of(RESTORE, SettingOverrideRules.unfiltered(restore)));
        }
        file.set(Map.of(ACTION, "pause", "hot_standby", "on", "primary_conninfo", "", "restart_after_crash", "off"));
        return true;
    }

    private void removeIf(String setting, Predicate<String> test) throws IOException {
        if (directory.autoConf().get(setting).filter(test).isPresent()) {
            directory.autoConf().remove(setting);
        }
    }

    /// Removes the target once the server is the primary.
    public void finish() throws IOException {
        if (!Files.exists(signal())
                && directory.autoConf().get(ACTION).filter("pause"::equals).isEmpty()) {
            return;
        }
        DurableFiles.delete(signal());
        directory.autoConf().remove(ACTION);
        Map<String, String> settings = new HashMap<>(Map.of(TIMELINE, "latest"));
        ManagedSettings.RECOVERY_TARGETS.forEach(target -> settings.put(target, ""));
        directory.autoConf().set(settings);
    }

    private Path signal() {
        return directory.path().resolve("recovery.signal");
    }
}
