package io.pgbaton.agent.pooler;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.postgres.PostgresPrograms;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// PgBouncer's admin console, accessed with `psql`.
final class PgBouncerConsole {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final String conninfo;
    private final PostgresPrograms programs;
    private @Nullable PsqlSession session;

    PgBouncerConsole(Conninfo console, PostgresPrograms programs) {
        this.conninfo = console.without("password").with("connect_timeout", "2").format();
        // On the command line, the password would be visible to every user of this host.
        this.programs = console.get("password")
                .map(password -> programs.with("PGPASSWORD", password))
                .orElse(programs);
    }

    /// Returns the command `verb` for each database.
    static List<String> commands(String verb, Collection<String> databases) {
        return databases.stream().map(name -> verb + " \"" + name + "\"").toList();
    }

    /// Logs in in advance, because a login takes longer than all of its commands.
    void openSession() throws IOException {
        if (session == null) {
            session = new PsqlSession(programs.start(psqlCommand()));
        }
    }

    void closeSession() {
        if (session != null) {
            session.close();
            session = null;
        }
    }

    /// Runs all commands in one session, even if some of them fail, and returns the resulting status.
    PgBouncerStatus run(List<String> commands) throws IOException {
        return run(commands, List.of());
    }

    /// As [#run(List)], but queries the status between the two lists of commands.
    PgBouncerStatus run(List<String> before, List<String> after) throws IOException {
        List<String> script = Stream.of(before, PgBouncerStatus.QUERIES, after)
                .flatMap(List::stream)
                .toList();
        if (session != null) {
            try {
                return PgBouncerStatus.parse(session.run(script, TIMEOUT)).orElseThrow(IOException::new);
            } catch (IOException _) {
                // PgBouncer may have restarted. The commands can be repeated, and a new login reports the cause.
                closeSession();
            }
        }
        Queue<String> lines = new ConcurrentLinkedQueue<>();
        PostgresPrograms.Result result = psql(script, lines::add);
        return PgBouncerStatus.parse(List.copyOf(lines))
                .filter(_ -> result.succeeded())
                .orElseThrow(() -> new IOException("cannot query the admin console: " + reason(result)));
    }

    PgBouncerStatus status() throws IOException {
        return run(List.of());
    }

    /// Pauses a database. Returns true when no paused database has a server connection left. The database
    /// stays paused after a timeout.
    boolean pause(String database) {
        return psql(commands("PAUSE", List.of(database)), _ -> {}).succeeded();
    }

    /// Makes every pool with waiting clients connect to its server immediately, by setting
    /// `server_login_retry` to zero for one iteration of PgBouncer's event loop.
    void skipLoginDelay() throws IOException {
        Queue<String> lines = new ConcurrentLinkedQueue<>();
        psql(List.of("SHOW CONFIG"), lines::add);
        for (String line : lines) {
            String[] fields = line.split(PgBouncerStatus.SEPARATOR, -1);
            if (fields.length > 1 && fields[0].equals("server_login_retry")) {
                run(List.of("SET server_login_retry = 0", "SET server_login_retry = '" + fields[1] + "'"));
            }
        }
    }

    private PostgresPrograms.Result psql(List<String> commands, Consumer<String> eachLine) {
        List<String> psql = new ArrayList<>(psqlCommand());
        commands.forEach(command -> psql.addAll(List.of("-c", command)));
        return programs.run(psql, TIMEOUT, eachLine);
    }

    private List<String> psqlCommand() {
        return List.of("psql", "-XAqw", "-F", PgBouncerStatus.SEPARATOR, "-d", conninfo);
    }

    /// After a connection failure, the last line is only a hint.
    private static String reason(PostgresPrograms.Result result) {
        return result.output()
                .lines()
                .filter(line -> line.startsWith("psql: "))
                .findFirst()
                .orElseGet(result::lastLine);
    }
}
