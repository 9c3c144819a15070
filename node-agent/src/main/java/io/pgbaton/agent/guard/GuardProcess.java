package io.pgbaton.agent.guard;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// A guard process, as recorded in its pid file. `startTicks` (since boot) protects against pid reuse.
record GuardProcess(long pid, long startTicks, Path dataDirectory) {

    private static final int STATE = 0;
    private static final int START = 19;

    /// Returns the running guard of `stateDirectory`, if any.
    static Optional<GuardProcess> of(Path stateDirectory) {
        try {
            Map<String, String> values = Files.readAllLines(stateDirectory.resolve("guard.pid")).stream()
                    .map(line -> line.split("=", 2))
                    .filter(pair -> pair.length == 2)
                    .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (_, last) -> last));
            return Optional.of(new GuardProcess(
                            Long.parseLong(values.getOrDefault("pid", "")),
                            Long.parseLong(values.getOrDefault("start", "")),
                            Path.of(values.getOrDefault("data_directory", ""))))
                    .filter(GuardProcess::isAlive);
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    boolean isAlive() {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
            // The second field is the command name in parentheses, which can contain any character.
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return Long.parseLong(fields[START]) == startTicks && !fields[STATE].equals("Z");
        } catch (IOException e) {
            return false;
        }
    }

    /// Signals the guard and returns whether the signal was sent. SIGURG is ignored by default, so it cannot harm
    /// an unrelated process.
    boolean wake() {
        try {
            new ProcessBuilder("sh", "-c", "kill -URG " + pid)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
