package io.pgbaton.agent.access;

import io.pgbaton.agent.clone.DirectoryTrees;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.parameters.ParameterTrial;
import io.pgbaton.agent.postgres.LocalPostgres;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.postgres.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Has PostgreSQL itself load authentication and TLS files. It starts a postmaster in a private directory without a
/// TCP port. That postmaster reads the files, and then exits because it has no WAL.
public record AuthenticationTrial(ServerContext server, ServerSettings configured) {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// PostgreSQL 18 compares each `oauth` rule with this list of names. It loads no library for that.
    private static final String VALIDATORS = "oauth_validator_libraries";

    private static final Object LOCK = new Object();
    private static final Pattern RULE_ERROR = Pattern.compile(
            "(?m)^LOG:  (?!.*cannot match)(.*)\n(?:HINT:.*\n)?CONTEXT:  (line \\d+) of configuration file \"(.*)\"");
    private static final Pattern FILE_ERROR = Pattern.compile(
            "(?m)^(?:LOG:  (?=missing entry|invalid regular expression)|FATAL:  (?=could not load|.*(?:private key|certificate|SSL|cipher|ECDH|ssl_groups)))(.*)");

    /// Returns the first error in the files that `settings` name.
    public Optional<String> ofFiles(Map<String, String> settings) throws IOException {
        return run(settings, List.of(), List.of());
    }

    Optional<String> ofRules(List<String> hba, List<String> ident) throws IOException {
        return run(Map.of(), hba, ident).map(error -> error.replaceFirst("^line", "rule"));
    }

    private Optional<String> run(Map<String, String> settings, List<String> hba, List<String> ident)
            throws IOException {
        Path scratch = server.state().path().resolve("authentication-trial");
        List<String> command = new ArrayList<>(List.of("postgres", "-D", scratch.toString()));
        settings.forEach((name, value) -> command.addAll(List.of("-c", name + "=" + value)));
        if (!configured.next(VALIDATORS).isEmpty()) {
            command.addAll(List.of("-c", VALIDATORS + "=" + configured.next(VALIDATORS)));
        }
        synchronized (LOCK) {
            try {
                ParameterTrial.createScratch(server.directory(), scratch);
                Files.createDirectory(scratch.resolve("pg_notify"));
                Files.writeString(scratch.resolve("postgresql.conf"), """
        listen_addresses = ''
        unix_socket_directories = '.'
        shared_buffers = 1MB
        max_connections = 10
        huge_pages = off
        log_line_prefix = ''
        """);
                // PostgreSQL rejects a file without rules.
                Files.writeString(scratch.resolve("pg_hba.conf"), String.join("\n", hba) + "\nlocal all all reject\n");
                Files.write(scratch.resolve("pg_ident.conf"), ident);
                return firstError(LocalPostgres.programs(server.config()).run(command, TIMEOUT))
                        .map(error -> error.replace(scratch + "/", ""));
            } finally {
                DirectoryTrees.delete(scratch);
            }
        }
    }

    /// The text after a colon is omitted, because it can be a part of a password.
    private static Optional<String> firstError(PostgresPrograms.Result result) throws IOException {
        Optional<String> error = RULE_ERROR
                .matcher(result.output())
                .results()
                .map(found -> found.group(2) + " of " + found.group(3) + ": "
                        + found.group(1).replaceFirst(":.*", ""))
                .findFirst()
                .or(() -> FILE_ERROR
                        .matcher(result.output())
                        .results()
                        .map(found -> found.group(1))
                        .findFirst());
        if (error.isEmpty() && !result.output().contains("startup process")) {
            throw new IOException("failed to test the authentication files: " + result.lastLine());
        }
        return error;
    }
}
