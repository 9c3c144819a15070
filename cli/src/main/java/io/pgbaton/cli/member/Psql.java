package io.pgbaton.cli.member;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Runs a SQL script with `psql` in a single transaction.
record Psql(String program, String conninfo) {

    private static final int TIMEOUT_SECONDS = 30;
    private static final int CONNECTION_FAILED = 2;

    void run(String script) {
        try {
            Path file = Files.createTempFile("pgbaton-roles", ".sql");
            Path output = Files.createTempFile("pgbaton-roles", ".out");
            try {
                Files.writeString(file, script);
                finish(start(file, output), output);
            } finally {
                Files.deleteIfExists(file);
                Files.deleteIfExists(output);
            }
        } catch (IOException e) {
            throw CommandFailed.badConfig(
                    "cannot run " + program + ": set pg_bindir in agent.conf, or add psql to PATH");
        }
    }

    private Process start(Path script, Path output) throws IOException {
        ProcessBuilder psql = new ProcessBuilder(List.of(
                program, "-X", "-q", "-w", "-1", "-v", "ON_ERROR_STOP=1", "-f", script.toString(), "-d", conninfo));
        psql.environment().putIfAbsent("PGCONNECT_TIMEOUT", "5");
        return psql.redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    private void finish(Process psql, Path output) throws IOException {
        try {
            if (!psql.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                psql.destroyForcibly();
                throw failed(ExitCode.CONNECTION, "psql did not finish within " + TIMEOUT_SECONDS + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            psql.destroyForcibly();
            throw failed(ExitCode.INTERNAL, "interrupted");
        }
        if (psql.exitValue() != 0) {
            String error = firstError(new String(Files.readAllBytes(output), StandardCharsets.UTF_8));
            throw psql.exitValue() == CONNECTION_FAILED
                    ? failed(
                            ExitCode.CONNECTION,
                            error + ": run as a database superuser (sudo -u postgres), or use --superuser-conninfo")
                    : failed(ExitCode.QUERY, error);
        }
    }

    /// Returns the first error message, without the name and line number of the temporary script.
    private static String firstError(String output) {
        return output.lines()
                .filter(line -> line.contains("ERROR:") || line.contains("error:") || line.contains("FATAL:"))
                .findFirst()
                .map(line -> line.replaceFirst("^.*?(ERROR|FATAL|error):\\s*", ""))
                .orElse(output.strip());
    }

    private static CommandFailed failed(ExitCode code, String reason) {
        return new CommandFailed(code, "failed to create the roles: " + reason);
    }
}
