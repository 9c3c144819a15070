package io.pgbaton.cli.adopt;

import io.pgbaton.cli.host.LocalInstallation;
import io.pgbaton.cli.host.ProcessResult;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.adopt.Survey;
import io.pgbaton.contracts.json.JsonCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// Runs `pgbaton-agent` from the same installation, because only the agent can query PostgreSQL.
record AgentProgram(Path program) {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /// Locates the agent through `PGBATON_HOME`, which the launcher script sets.
    static AgentProgram of(Map<String, String> environment) {
        String home = environment.getOrDefault("PGBATON_HOME", "");
        Path program = Path.of(home, "bin", "pgbaton-agent");
        if (home.isEmpty() || !Files.isExecutable(program)) {
            throw CommandFailed.badConfig(
                    "cannot find " + program
                            + ", which is needed to query PostgreSQL: run adopt from a complete pgbaton installation (see docs/installation/agents.md)");
        }
        return new AgentProgram(program);
    }

    /// Inspects the node of `file`. Root runs the agent as the owner of `dataDirectory`, so that it uses that
    /// user's password file.
    Survey survey(Path file, String dataDirectory, String... mode) {
        byte[] json = run(
                dataDirectory,
                Stream.concat(Stream.of("--survey", "-f", file.toString()), Stream.of(mode))
                        .toArray(String[]::new));
        return switch (JsonCodec.read(json, Survey.class)) {
            case JsonCodec.Known<Survey>(Survey survey) -> survey;
            case JsonCodec.Unknown<Survey> _, JsonCodec.Malformed<Survey> _, JsonCodec.Misplaced<Survey> _ ->
                throw new CommandFailed(
                        ExitCode.INTERNAL,
                        program + " returned an unreadable report: check that it has the same version as this pgbaton");
        };
    }

    /// Returns the data directory in Patroni's configuration, followed by the lines of a password file.
    List<String> patroniLogin(Path file, String dataDirectory) {
        return new String(
                        run(dataDirectory, "--survey", "-f", file.toString(), "--patroni-login"),
                        StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    /// Fails with the agent's error message if the agent would reject this file.
    void check(Path agentConf) {
        run("", "--check-config", "-f", agentConf.toString());
    }

    private byte[] run(String dataDirectory, String... options) {
        List<String> command = new ArrayList<>(asOwner(dataDirectory));
        command.add(program.toString());
        command.addAll(List.of(options));
        try {
            ProcessResult result = ProcessResult.of(new ProcessBuilder(command), "", TIMEOUT);
            if (!result.succeeded()) {
                throw failed(result.status(), result.err());
            }
            return result.out().getBytes(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw CommandFailed.badConfig("cannot run " + program + ": " + e.getMessage());
        } catch (TimeoutException _) {
            throw new CommandFailed(
                    ExitCode.CONNECTION, program + " did not respond within " + TIMEOUT.toSeconds() + " s");
        }
    }

    private static CommandFailed failed(int status, String errors) {
        String line = errors.lines()
                .filter(one -> !one.isBlank())
                .reduce((_, last) -> last)
                .orElse("pgbaton-agent exited with status " + status);
        String message = line.startsWith("pgbaton-agent: ") ? line.substring("pgbaton-agent: ".length()) : line;
        return new CommandFailed(status == 6 ? ExitCode.CONNECTION : ExitCode.BAD_CONFIG, message);
    }

    private static List<String> asOwner(String dataDirectory) {
        if (dataDirectory.isEmpty() || !LocalInstallation.isRoot()) {
            return List.of();
        }
        try {
            String owner = Files.getOwner(Path.of(dataDirectory)).getName();
            return owner.equals("root") ? List.of() : List.of("runuser", "-u", owner, "--");
        } catch (IOException e) {
            return List.of();
        }
    }
}
