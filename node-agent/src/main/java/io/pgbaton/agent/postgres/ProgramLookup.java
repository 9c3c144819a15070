package io.pgbaton.agent.postgres;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds third-party programs on `PATH`. `pg_bindir` does not apply to them.
public final class ProgramLookup {

    private ProgramLookup() {}

    public static Optional<Path> find(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                .filter(directory -> directory.startsWith("/"))
                .map(directory -> Path.of(directory, program))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    /// Returns `command` with the program's full path.
    public static List<String> resolve(List<String> command) {
        List<String> full = new ArrayList<>(command);
        find(command.getFirst()).ifPresent(path -> full.set(0, path.toString()));
        return full;
    }
}
