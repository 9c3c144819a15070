package io.pgbaton.agent.fitness;

import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.ProcessFiles;
import io.pgbaton.agent.postgres.ServerSettings;
import io.pgbaton.agent.postgres.ShellWords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds programs and libraries as PostgreSQL and its shell would.
record InstalledFiles(ServerSettings settings, List<Path> searchPath, Optional<Path> libraries) {

    private static final String LIBDIR = "$libdir";
    private static final Set<String> SEPARATORS = Set.of("&&", "||", "|", ";");
    private static final Set<String> BUILTINS =
            Set.of("test", "[", ":", "true", "false", "echo", "printf", "exit", "set", "umask", "ulimit");
    private static final Set<String> INTERPRETERS = Set.of("sh", "bash", "python3", "perl");

    /// After such a first word, only a shell can tell which programs run.
    private static final Pattern COMPLEX = Pattern.compile(
            "cd|\\.|source|export|eval|exec|command|time|trap|if|for|while|until|case|PATH=.*|.*[^\\w./+:\\[-].*");

    static InstalledFiles of(ServerContext server, ServerSettings settings) {
        long pid = server.directory()
                .postmaster()
                .map(DataDirectory.Postmaster::pid)
                .orElse(0L);
        List<Path> searchPath = Stream.concat(
                        Stream.of(ProcessFiles.read(pid, "environ").split(" ", -1))
                                .filter(variable -> variable.startsWith("PATH="))
                                .map(variable -> variable.substring("PATH=".length())),
                        Stream.of(System.getenv().getOrDefault("PATH", "/usr/bin:/bin")))
                .flatMap(path -> Stream.of(path.split(":", -1)))
                .map(Path::of)
                .toList();
        Optional<Path> libraries = ProcessHandle.of(pid)
                .flatMap(postmaster -> postmaster.info().command())
                .stream()
                .flatMap(program -> Stream.of("../lib", "../lib/postgresql", "../lib64/pgsql", "../lib64")
                        .map(Path.of(program)::resolveSibling))
                .filter(directory -> Files.exists(directory.resolve("libpqwalreceiver.so")))
                .findFirst();
        return new InstalledFiles(settings, searchPath, libraries);
    }

    boolean hasProgram(String name) {
        return (name.contains("/") ? Stream.of(settings.data()) : searchPath.stream())
                .map(directory -> directory.resolve(name))
                .anyMatch(file -> Files.isRegularFile(file) && Files.isExecutable(file));
    }

    /// A library counts as present if PostgreSQL's library directory is in an unknown place, which [StartChecks]
    /// reports.
    boolean hasLibrary(String name) {
        if (libraries.isEmpty() && !name.startsWith("/")) {
            return true;
        }
        String libdir = libraries.map(Path::toString).orElse("");
        return Stream.concat(
                        ServerSettings.elements(
                                settings.next("dynamic_library_path").replace(':', ','))
                                .stream(),
                        Stream.of(LIBDIR, "."))
                .map(directory -> settings.data()
                        .resolve(directory.replace(LIBDIR, libdir))
                        .resolve(name.replace(LIBDIR + "/", "")))
                .anyMatch(file -> (Files.isRegularFile(file) && Files.isReadable(file))
                        || Files.isReadable(Path.of(file + ".so")));
    }

    /// Returns the first program or script of a shell command that cannot be run.
    Optional<String> missingProgram(String command) {
        for (List<String> words : simpleCommands(command)) {
            String program = words.getFirst();
            if (!BUILTINS.contains(program) && !hasProgram(program)) {
                return Optional.of(program);
            }
            if (INTERPRETERS.contains(program.replaceFirst(".*/", ""))
                    && words.size() > 1
                    && words.get(1).matches("/[\\w./-]+")
                    && !Files.isReadable(Path.of(words.get(1)))) {
                return Optional.of(words.get(1));
            }
        }
        return Optional.empty();
    }

    /// Returns the words of each leading command whose program is certain.
    static List<List<String>> simpleCommands(String command) {
        List<List<String>> commands = new ArrayList<>();
        boolean first = true;
        for (String word : ShellWords.split(command.replaceFirst("(\\s#|\\\\|\\$\\(|`).*", ""))) {
            if (SEPARATORS.contains(word)) {
                first = true;
            } else if (!first) {
                if (word.contains(";")) {
                    break;
                }
                commands.getLast().add(word);
            } else if (!word.matches("(?!PATH=)\\w+=[^;]*")) {
                if (COMPLEX.matcher(word).matches()) {
                    break;
                }
                commands.add(new ArrayList<>(List.of(word)));
                first = false;
            }
        }
        return commands;
    }
}
