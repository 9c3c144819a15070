package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerLogTest {

    private static final Path DATA = Path.of("/data");

    @Test
    void findsServerLogLocation(@TempDir Path directory) throws IOException {
        Path logFile = Files.writeString(directory.resolve("postgresql.log"), "LOG:  starting\n");
        assertThat(location(logFile)).isEqualTo(logFile.toString());
        assertThat(location(logFile, "-l", "/var/log/pg.log")).isEqualTo("/var/log/pg.log");
        assertThat(location(logFile, "--log=/var/log/pg.log")).isEqualTo("/var/log/pg.log");

        Files.writeString(logFile, """
                LOG:  redirecting log output to logging collector process
                HINT:  Future log output will appear in directory "log".
                """);
        assertThat(location(logFile)).isEqualTo("the newest file in /data/log");
        Files.writeString(logFile, "HINT:  Future log output will appear in directory \"/var/log/pg\".\n");
        assertThat(location(logFile)).isEqualTo("the newest file in /var/log/pg");
    }

    @Test
    void extractsLastStartupError(@TempDir Path directory) throws IOException {
        Path logFile = Files.writeString(directory.resolve("postgresql.log"), """
                2026-12-18 05:16:48 UTC [7] LOG:  starting PostgreSQL 15.18 on x86_64-pc-linux-gnu
                2026-12-18 05:16:48 UTC [7] FATAL:  could not load pg_hba.conf
                2026-12-18 05:16:49 UTC [8] LOG:  starting PostgreSQL 15.18 on x86_64-pc-linux-gnu
                2026-12-18 05:16:49 UTC [11] FATAL:  password authentication failed for user "pgbaton"
                2026-12-18 05:16:50 UTC [9] FATAL:  WAL was generated with wal_level=minimal, cannot continue recovering
                2026-12-18 05:16:50 UTC [10] app@app FATAL:  the database system is starting up
                2026-12-18 05:16:50 UTC [8] LOG:  startup process (PID 9) exited with exit code 1
                """);
        assertThat(startupError(logFile))
                .contains("WAL was generated with wal_level=minimal, cannot continue recovering");

        Path collected = Files.createDirectory(directory.resolve("log"));
        Files.writeString(logFile, "HINT:  Future log output will appear in directory \"" + collected + "\".\n");
        assertThat(startupError(logFile)).isEmpty();
        Files.writeString(collected.resolve("postgresql-Fri.log"), "[7] FATAL:  could not load pg_hba.conf\n");
        assertThat(startupError(logFile)).contains("could not load pg_hba.conf");
    }

    @Test
    void quotesOnlyTheErrorOfThisStart(@TempDir Path directory) throws IOException {
        Path collected = Files.createDirectory(directory.resolve("log"));
        Files.writeString(collected.resolve("old.log"), "[7] FATAL:  an old error\n");
        String notice = "HINT:  Future log output will appear in directory \"" + collected + "\".\n";
        Path file = Files.writeString(directory.resolve("server.log"), "[6] FATAL:  an older error\n" + notice);

        assertThat(errorAfter(file, "")).isEmpty();
        assertThat(errorAfter(file, notice)).isEmpty();
        assertThat(errorAfter(file, "[8] FATAL:  lock file \"postmaster.pid\" is empty\n"))
                .contains("lock file \"postmaster.pid\" is empty");
        assertThat(errorAfter(file, "postgres: could not find the database system\nExpected it,\nbut it is gone\n"))
                .contains("could not find the database system. Expected it, but it is gone");
        assertThat(errorAfter(file, """
                [9] LOG:  syntax error in file "a.conf" line 3, near token "secret"
                [9] FATAL:  configuration file "a.conf" contains errors
                """))
                .contains("configuration file \"a.conf\" contains errors: syntax error in file \"a.conf\" line 3");
    }

    private static Optional<String> errorAfter(Path file, String output) throws IOException {
        ServerLog log = new ServerLog(file, List.of()).fromNow(DATA);
        Files.writeString(file, output, StandardOpenOption.APPEND);
        return log.startupError(DATA);
    }

    @Test
    void readsLogLargerThanHeap(@TempDir Path directory) throws IOException {
        Path logFile = directory.resolve("postgresql.log");
        try (RandomAccessFile log = new RandomAccessFile(logFile.toFile(), "rw")) {
            log.seek(3L << 30);
            log.write("\n[7] FATAL:  could not load pg_hba.conf\n".getBytes(StandardCharsets.US_ASCII));
        }
        assertThat(startupError(logFile)).contains("could not load pg_hba.conf");
    }

    private static Optional<String> startupError(Path logFile) {
        return new ServerLog(logFile, List.of()).startupError(DATA);
    }

    private static String location(Path logFile, String... ctlOptions) {
        return new ServerLog(logFile, List.of(ctlOptions)).location(DATA);
    }

    @Test
    void findsRecoveryErrorOnlyIfStartupProcessOfLastRunFailed(@TempDir Path logs) throws IOException {
        Path file = logs.resolve("server.log");
        ServerLog log = new ServerLog(file, List.of());
        String failed = "[7] PANIC:  invalid page\n[5] LOG:  startup process (PID 7) was terminated by signal 6\n";

        Files.writeString(file, failed);
        assertThat(log.recoveryError(logs)).contains("invalid page");
        Files.writeString(file, failed.replace("signal 6", "signal 9"));
        assertThat(log.recoveryError(logs)).isEmpty();
        Files.writeString(file, failed + "[9] LOG:  starting PostgreSQL 15.1\n[11] FATAL:  too many clients\n");
        assertThat(log.recoveryError(logs)).isEmpty();
    }
}
