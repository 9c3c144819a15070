package io.pgbaton.agent.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Starts and kills the agent's child processes. The guard may run the agent at a higher priority than PostgreSQL,
/// which clones, rewinds and user commands must not inherit.
public final class ChildProcesses {

    /// The nice value is field 19 in proc(5), which is this index after the command name.
    private static final int FIELD_AFTER_NAME = 16;

    private ChildProcesses() {}

    /// Prepares `command` to run at normal priority, with additional variables. Its output includes its errors.
    public static ProcessBuilder builder(List<String> command, Map<String, String> environment) {
        ProcessBuilder builder =
                new ProcessBuilder(atNormalPriority(currentNiceness(), command)).redirectErrorStream(true);
        builder.environment().putAll(environment);
        return builder;
    }

    /// Kills the process and all its descendants.
    public static void killTree(Process process) {
        // The parent goes first, so that it cannot continue when a child ends.
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
    }

    /// Wraps `command` so that it runs with a nice value of 0 if this process has a lower one.
    static List<String> atNormalPriority(int currentNiceness, List<String> command) {
        if (currentNiceness >= 0) {
            return command;
        }
        List<String> atNormalPriority = new ArrayList<>(List.of("nice", "-n", Integer.toString(-currentNiceness)));
        atNormalPriority.addAll(command);
        return atNormalPriority;
    }

    private static int currentNiceness() {
        try {
            return parse(Files.readString(Path.of("/proc/self/stat")));
        } catch (IOException | RuntimeException e) {
            return 0;
        }
    }

    /// Extracts the nice value from the content of `/proc/PID/stat`.
    static int parse(String stat) {
        String afterName = stat.substring(stat.lastIndexOf(')') + 2);
        return Integer.parseInt(afterName.split(" ", -1)[FIELD_AFTER_NAME]);
    }
}
