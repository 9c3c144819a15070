package io.pgbaton.agent.parameters;

import io.pgbaton.agent.clone.DirectoryTrees;
import io.pgbaton.agent.config.ManagedSettings;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.InheritedSettings;
import io.pgbaton.agent.postgres.LocalPostgres;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.postgres.ShellWords;
import io.pgbaton.contracts.operation.ClusterParameters.Difference;
import io.pgbaton.contracts.text.PrintableText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Tests changes with this node's PostgreSQL programs and configuration, without touching the server.
/// PostgreSQL reads `postgresql.auto.conf` from `data_directory`, which is pointed at a scratch directory.
public final class ParameterTrial {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// From this version on, `postgres -C shared_memory_size` also checks combinations and loads the libraries.
    private static final int COMPUTES_MEMORY = 15;

    private static final int UNRESERVED_CONNECTIONS = 17;

    private static final Pattern MESSAGE = Pattern.compile(
            "(?:LOG|FATAL|HINT|postgres): ++(?!configuration file )(.*?)(?: in file \".*)?$", Pattern.MULTILINE);

    private final ServerContext server;
    private final PostgresPrograms programs;
    private final ParameterRules rules;
    private final Path scratch;

    /// Trials that run at the same time need different values of `name`.
    public ParameterTrial(ServerContext server, String name) throws IOException {
        this.server = server;
        this.programs = LocalPostgres.programs(server.config());
        this.scratch = server.state().path().resolve(name);
        List<String> rows = Collections.synchronizedList(new ArrayList<>());
        PostgresPrograms.Result result = programs.run(List.of("postgres", "--describe-config"), TIMEOUT, rows::add);
        if (!result.succeeded()) {
            throw new IOException("postgres --describe-config: " + result.lastLine());
        }
        this.rules = new ParameterRules(
                ParameterRules.parseCatalog(List.copyOf(rows)),
                server.config().automation().allowedParameters());
    }

    ParameterRules rules() {
        return rules;
    }

    /// Returns why `changes` must not be made. `wanted` are the values from the control plane, as opposed to
    /// restored local ones.
    Optional<String> rejection(List<Difference> changes, Map<String, String> wanted, int members) throws IOException {
        Optional<String> refusal = changes.stream()
                .map(Difference::name)
                .filter(wanted::containsKey)
                .flatMap(name -> refusal(name, wanted.getOrDefault(name, "")).stream())
                .findFirst();
        if (refusal.isPresent()) {
            return refusal;
        }
        try {
            prepare(changes);
            // A missing session library would lock the agent out.
            String sessionLibraries = wanted.get("session_preload_libraries");
            Optional<String> problem = startProblem();
            if (problem.isEmpty() && sessionLibraries != null) {
                problem = startProblem("-c", "shared_preload_libraries=" + sessionLibraries);
            }
            return problem.or(() -> changes.stream()
                    .flatMap(change ->
                            shortage(change.name(), members)
                                    .or(() -> harm(change, wanted.containsKey(change.name())))
                                    .stream())
                    .findFirst());
        } finally {
            DirectoryTrees.delete(scratch);
        }
    }

    private Optional<String> refusal(String name, String value) {
        if (name.matches("ssl_.*_file")
                && !Files.isReadable(server.directory().path().resolve(value))) {
            return Optional.of("the file in " + name + " cannot be read");
        }
        return ManagedSettings.isInOptions(server.config().server().ctlOptions(), name)
                ? Optional.of("pg_ctl_options in this node's agent.conf overrides " + name)
                : rules.refusal(name, value);
    }

    /// Returns why the server would not start with its current files. No library is loaded, because some need the data.
    public Optional<String> problemOfFiles() throws IOException {
        try {
            prepare(List.of());
            return startProblem("-c", "shared_preload_libraries=");
        } finally {
            DirectoryTrees.delete(scratch);
        }
    }

    /// Replaces each removal by the value that the other files or the default would then give.
    List<Difference> effective(List<Difference> changes) throws IOException {
        try {
            prepare(changes);
            return changes.stream()
                    .map(change -> change.to() != null || change.name().contains(".")
                            ? change
                            : new Difference(change.name(), change.from(), text(change.name())))
                    .toList();
        } finally {
            DirectoryTrees.delete(scratch);
        }
    }

    /// Creates a private directory with the files that PostgreSQL reads before any data.
    public static void createScratch(DataDirectory data, Path scratch) throws IOException {
        DirectoryTrees.delete(scratch);
        Files.createDirectories(
                scratch.resolve("global"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        for (String file : List.of("PG_VERSION", "global/pg_control")) {
            Files.copy(data.path().resolve(file), scratch.resolve(file));
        }
    }

    private void prepare(List<Difference> changes) throws IOException {
        createScratch(server.directory(), scratch);
        Path autoConf = server.directory().path().resolve("postgresql.auto.conf");
        if (Files.exists(autoConf)) {
            Files.copy(autoConf, scratch.resolve(autoConf.getFileName()));
        }
        ParameterFile.edit(new DataDirectory(scratch).autoConf(), changes);
    }

    private Optional<String> startProblem(String... options) throws IOException {
        boolean computes = server.directory().version().major() >= COMPUTES_MEMORY;
        PostgresPrograms.Result result = show(computes ? "shared_memory_size" : "max_connections", options);
        if (result.status() < 0 || result.output().contains("incorrect checksum in control file")) {
            // The control file can change while it is copied.
            throw new IOException("failed to test the parameters: " + result.lastLine());
        }
        if (!result.succeeded()) {
            String messages = MESSAGE.matcher(result.output())
                    .results()
                    .map(found -> found.group(1))
                    .distinct()
                    .collect(Collectors.joining("; "));
            return Optional.of(PrintableText.shortened(messages.isEmpty() ? result.lastLine() : messages, 400));
        }
        long needed = computes
                ? number(result).orElse(0L)
                : number(show("shared_buffers")).orElse(0L) / 128;
        long available = Long.parseLong(
                        Files.readAllLines(Path.of("/proc/meminfo")).getFirst().replaceAll("\\D", ""))
                / 1024;
        return needed > available
                ? Optional.of("PostgreSQL would need " + needed + " MB of shared memory, but the host has " + available
                        + " MB")
                : Optional.empty();
    }

    /// Keeps room for the standbys, a clone, the agent's sessions and two WAL segments.
    private Optional<String> shortage(String name, int members) {
        if (name.endsWith("reserved_connections")) {
            return shortage("max_connections", members);
        }
        long minimum = switch (name) {
            case "max_wal_senders", "max_replication_slots" -> members + 1;
            case "max_connections" ->
                UNRESERVED_CONNECTIONS
                        + number(show("superuser_reserved_connections")).orElse(0L)
                        + number(show("reserved_connections")).orElse(0L);
            case "min_wal_size", "max_wal_size" -> 32;
            default -> 0;
        };
        return minimum == 0
                ? Optional.empty()
                : number(show(name))
                        .filter(value -> value < minimum)
                        .map(_ -> name + " must be at least " + minimum + " in this cluster");
    }

    /// Judges the values as PostgreSQL reads them, whatever their spelling and unit.
    private Optional<String> harm(Difference change, boolean managed) {
        String name = change.name();
        if (name.startsWith("archive_")
                && !name.equals("archive_timeout")
                && !text("archive_mode").equals("off")
                && text("archive_command").isEmpty()
                && text("archive_library").isEmpty()) {
            return Optional.of("archive_mode needs an archive_command or an archive_library, or WAL fills the disk");
        }
        if (!rules.hasHarmfulValues(name) || !(managed || name.equals("archive_mode"))) {
            return Optional.empty();
        }
        return rules.harm(
                name,
                new InheritedSettings(server.config(), server.directory(), programs).configured(name),
                text(name));
    }

    /// Returns an empty string if this version lacks the parameter.
    private String text(String name) {
        PostgresPrograms.Result result = show(name);
        return result.succeeded()
                ? result.output()
                        .lines()
                        .filter(line -> !line.matches(".*\\b(LOG|WARNING|HINT|DETAIL):  .*"))
                        .findFirst()
                        .orElse("")
                : "";
    }

    /// TLS is disabled because relative paths do not resolve in the scratch directory.
    private PostgresPrograms.Result show(String name, String... options) {
        List<String> command = new ArrayList<>(
                List.of("postgres", "-C", name, "-D", server.directory().path().toString()));
        command.addAll(ShellWords.serverOptions(server.config().server().ctlOptions()));
        command.addAll(List.of("-c", "data_directory=" + scratch, "-c", "ssl=off", "-c", "lc_messages=C"));
        command.addAll(List.of(options));
        return programs.run(command, TIMEOUT);
    }

    private static Optional<Long> number(PostgresPrograms.Result result) {
        return result.output()
                .lines()
                .filter(line -> line.matches("\\d{1,18}"))
                .findFirst()
                .map(Long::valueOf);
    }
}
