package io.pgbaton.agent.patroni;

import io.pgbaton.agent.config.AgentConfigException;
import io.pgbaton.agent.postgres.ConfigurationFiles;
import io.pgbaton.agent.postgres.ProcessFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A running Patroni on this host. `source` is its configuration file or directory, if it has one.
public record PatroniProcess(long pid, Path program, Optional<Path> source) {

    private static final Pattern PROGRAM = Pattern.compile("(.*/)?patroni(\\.py)?");

    public static Stream<PatroniProcess> all() {
        return ProcessHandle.allProcesses().flatMap(process -> of(process.pid()).stream());
    }

    private static Optional<PatroniProcess> of(long pid) {
        List<String> words = fields(pid, "cmdline");
        boolean interpreted = !words.isEmpty() && words.getFirst().matches("(.*/)?(platform-)?python[\\d.]*");
        List<String> operands = words.stream()
                .skip(interpreted ? 1 : 0)
                .filter(word -> !word.startsWith("-"))
                .toList();
        return operands.isEmpty() || !PROGRAM.matcher(operands.getFirst()).matches()
                ? Optional.empty()
                : Optional.of(new PatroniProcess(
                        pid,
                        directoryOf(pid).resolve(operands.getFirst()),
                        operands.stream().skip(1).findFirst().map(directoryOf(pid)::resolve)));
    }

    /// Finds the Patroni of a data directory.
    public static Optional<PatroniProcess> managing(Path data) {
        return Files.exists(data.resolve(PatroniConfig.DYNAMIC))
                ? all().filter(process -> process.mayManage(data)).findFirst()
                : Optional.empty();
    }

    /// Fails if Patroni could promote or stop the server.
    public static void requirePausedOrStopped(Path data) {
        managing(data)
                .filter(_ -> PatroniConfig.dynamic(data)
                        .filter(config -> config.isOn("pause", false))
                        .isEmpty())
                .ifPresent(process -> {
                    throw new AgentConfigException(
                            "Patroni (pid " + process.pid + ") is managing " + data
                                    + ". Run `patronictl pause --wait` first, as described in docs/installation/migrating-from-patroni.md. Nothing was changed.");
                });
    }

    /// An unreadable configuration could name any directory.
    private boolean mayManage(Path data) {
        try {
            return PatroniConfig.local(source, environment())
                    .get("postgresql.data_dir")
                    .map(own -> isSame(directory().resolve(own), data))
                    .orElse(true);
        } catch (AgentConfigException _) {
            return true;
        }
    }

    public boolean reads(Path file) {
        return source.filter(own ->
                        isSame(own, file) || isSame(own, file.toAbsolutePath().resolveSibling("")))
                .isPresent();
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException _) {
            return false;
        }
    }

    public Map<String, String> environment() {
        return fields(pid, "environ").stream()
                .map(entry -> entry.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (first, _) -> first));
    }

    public Path directory() {
        return directoryOf(pid);
    }

    private static Path directoryOf(long pid) {
        Path link = Path.of("/proc/" + pid + "/cwd");
        try {
            return Files.readSymbolicLink(link);
        } catch (IOException _) {
            return link;
        }
    }

    /// Returns the systemd service that the process runs in.
    public Optional<String> unit() {
        return Pattern.compile("(?m)/system\\.slice/(?:.*/)?([^/\\n]+\\.service)$")
                .matcher(ProcessFiles.read(pid, "cgroup"))
                .results()
                .map(match -> match.group(1))
                .findFirst();
    }

    private static List<String> fields(long pid, String file) {
        return Stream.of(ConfigurationFiles.text(Path.of("/proc/" + pid, file)).split("\0", -1))
                .filter(field -> !field.isEmpty())
                .toList();
    }
}
