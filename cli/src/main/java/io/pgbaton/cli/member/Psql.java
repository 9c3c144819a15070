package io.pgbaton.cli.member;

import io.pgbaton.cli.host.ProcessResult;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/// Runs a SQL script with `psql` in a single transaction.
record Psql(String program, String conninfo) {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int CONNECTION_FAILED = 2;

    void run(String script) {
        ProcessBuilder psql =
                new ProcessBuilder(program, "-X", "-q", "-w", "-1", "-v", "ON_ERROR_STOP=1", "-f", "-", "-d", conninfo);
        psql.environment().putIfAbsent("PGCONNECT_TIMEOUT", "5");
        try {
            requireSuccess(ProcessResult.of(psql.redirectErrorStream(true), script, TIMEOUT));
        } catch (TimeoutException _) {
            throw failed(ExitCode.CONNECTION, "psql did not finish within " + TIMEOUT.toSeconds() + " s");
        } catch (IOException e) {
            throw CommandFailed.badConfig(
                    "cannot run " + program + ": set pg_bindir in agent.conf, or add psql to PATH");
        }
    }

    private static void requireSuccess(ProcessResult psql) {
        if (!psql.succeeded()) {
            String error = firstError(psql.out());
            throw psql.status() == CONNECTION_FAILED
                    ? failed(
                            ExitCode.CONNECTION,
                            error + ": run as a database superuser (sudo -u postgres), or use --superuser-conninfo")
                    : failed(ExitCode.QUERY, error);
        }
    }

    /// Returns the first error message, without its position in the script.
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
