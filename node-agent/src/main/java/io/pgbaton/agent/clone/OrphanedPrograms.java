package io.pgbaton.agent.clone;

import io.pgbaton.agent.postgres.ProcessFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// Kills copy programs that a previous agent process left running, which would otherwise write into the new copy.
final class OrphanedPrograms {

    private static final Set<String> COPY_PROGRAMS =
            Set.of("pg_basebackup", "pg_verifybackup", "pgbackrest", "barman", "rsync");
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(20);

    private OrphanedPrograms() {}

    /// Kills every copy program that writes into `copy`, and waits for it to exit.
    static void kill(Path copy) throws IOException {
        List<ProcessHandle> found = ProcessHandle.allProcesses()
                .filter(process -> copiesInto(process.info(), copy)
                        || ProcessFiles.read(process.pid(), "environ")
                                .contains(CommandCopy.DIRECTORY + "=" + copy + "/"))
                .toList();
        found.forEach(ProcessHandle::destroyForcibly);
        CompletableFuture<Void> all = CompletableFuture.allOf(
                found.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new));
        try {
            all.get(KILL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(
                    "cannot kill a program left by an earlier clone: pid "
                            + found.getFirst().pid(),
                    e);
        }
    }

    private static boolean copiesInto(ProcessHandle.Info info, Path copy) {
        List<String> arguments = Arrays.asList(info.arguments().orElse(new String[0]));
        boolean isCopyProgram = Stream.concat(
                        info.command().stream(), arguments.stream().limit(2))
                .map(argument -> argument.substring(argument.lastIndexOf('/') + 1))
                .anyMatch(COPY_PROGRAMS::contains);
        return isCopyProgram && arguments.stream().anyMatch(argument -> pointsInto(argument, copy.toString()));
    }

    /// `argument` is a path, or an option with a path as its value.
    private static boolean pointsInto(String argument, String copy) {
        String path = argument.startsWith("/") ? argument : argument.substring(argument.indexOf('=') + 1);
        return path.equals(copy) || path.startsWith(copy + "/");
    }
}
