package io.pgbaton.fleet.process;

import io.pgbaton.fleet.FleetException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A command whose process outlives this JVM. It runs in a new session, so Ctrl-C in the terminal does not affect
/// it, and writes its output to a log file.
public record DaemonCommand(List<String> arguments, Map<String, String> environment, Path log) {

    public DaemonCommand {
        arguments = List.copyOf(arguments);
        environment = Map.copyOf(environment);
    }

    public ProcessId start(OsUser user) {
        // a shell cannot trap a signal that was ignored at its start, as HUP is under nohup
        List<String> command = new ArrayList<>(List.of("setsid", "env", "--default-signal"));
        command.addAll(user.command(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(new File("/"))
                .redirectErrorStream(true)
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment);
        try {
            long pid = builder.start().pid();
            return ProcessId.of(pid).orElseThrow(() -> new FleetException("Cannot start " + arguments.getFirst()));
        } catch (IOException e) {
            throw new FleetException("Cannot start " + arguments.getFirst() + ": " + e.getMessage(), e);
        }
    }
}
