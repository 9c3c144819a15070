package io.pgbaton.agent.postgres;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.state.FileErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.BiFunction;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens connections with timeouts and the agent's [SessionSettings].
public final class Sessions {

    private static final Logger LOG = LoggerFactory.getLogger(Sessions.class);
    private static final int NEWEST = Integer.MAX_VALUE;
    private static final String REJECTED = "08004";
    private static final String INVALID_AUTHORIZATION = "28000";
    private static final String INVALID_PASSWORD = "28P01";

    private final Optional<Path> configured;
    private final IntSupplier assumedMajor;
    private final Supplier<PasswordHistory> history;
    private volatile @Nullable SessionSettings accepted;

    /// Assumes that servers have the version of the local data directory. Without one, the version is detected on
    /// connecting, and an older server logs an error.
    public static Sessions of(AgentConfig config) {
        DataDirectory directory = new DataDirectory(config.server().dataDirectory());
        return new Sessions(
                config.server().replication().passfile(),
                () -> directory.majorVersion().orElse(NEWEST),
                () -> PasswordHistory.read(config.local().stateDirectory()));
    }

    public Sessions(Optional<Path> configured) {
        this(configured, () -> NEWEST, () -> PasswordHistory.NONE);
    }

    private Sessions(Optional<Path> configured, IntSupplier assumedMajor, Supplier<PasswordHistory> history) {
        this.history = history;
        this.assumedMajor = assumedMajor;
        this.configured = configured;
    }

    /// The configured password file takes precedence over the one in `server`, as in `primary_conninfo`.
    public Path passfileFor(Conninfo server) {
        return configured
                .or(() -> server.get("passfile").map(Path::of))
                .or(() -> Optional.ofNullable(System.getenv("PGPASSFILE")).map(Path::of))
                .orElseGet(() -> Path.of(System.getProperty("user.home", "/"), ".pgpass"));
    }

    /// Opens a connection. `timeout` applies to connecting and to each response, and is rounded up to whole
    /// seconds.
    public Connection open(Conninfo server, Duration timeout) throws SQLException {
        return connect(server, properties(server, server.database(), timeout), SessionSettings::applyTo);
    }

    /// Opens a session for reading that sees `default_transaction_read_only` as a client does.
    public Connection openReader(Conninfo server, Duration timeout) throws SQLException {
        return connect(server, properties(server, server.database(), timeout), SessionSettings::applyToReader);
    }

    /// Returns the settings that the servers accepted, for passing to PostgreSQL's programs.
    public SessionSettings settings() {
        SessionSettings known = accepted;
        return known == null ? SessionSettings.of(assumedMajor.getAsInt()) : known;
    }

    /// Opens a physical replication connection, which accepts replication commands instead of SQL.
    public Connection openReplication(Conninfo server, Duration timeout) throws SQLException {
        Properties properties = properties(server, "replication", timeout);
        properties.setProperty("replication", "true");
        properties.setProperty("assumeMinServerVersion", "13");
        properties.setProperty("preferQueryMode", "simple");
        return connect(server, properties, SessionSettings::applyTo);
    }

    /// Returns the entries of the password file for `server`, starting with the one that libpq uses.
    public Stream<String> passwordsFor(Conninfo server) {
        return Stream.of(server.database(), "replication")
                .flatMap(database -> Passfile.matching(passfileFor(server), withoutHostAddress(server), database))
                .distinct();
    }

    public void storePassword(Conninfo server, String password) throws IOException {
        Passfile.put(passfileFor(server), withoutHostAddress(server), password);
    }

    /// After a rotation, a rejected login is repeated with the other known passwords. The one that works goes into the
    /// password file, where the WAL receiver and PostgreSQL's programs read it.
    private Connection connect(
            Conninfo server, Properties properties, BiFunction<SessionSettings, Conninfo, Conninfo> applySettings)
            throws SQLException {
        try {
            return logIn(server, properties, applySettings);
        } catch (SQLException rejected) {
            List<String> rotated = INVALID_PASSWORD.equals(rejected.getSQLState())
                    ? history.get().of(server.user())
                    : List.of();
            String tried = properties.getProperty("password");
            List<String> others = rotated.isEmpty()
                    ? List.of()
                    : Stream.concat(rotated.stream(), passwordsFor(server))
                            .distinct()
                            .filter(password -> !password.equals(tried))
                            .toList();
            for (String password : others) {
                properties.setProperty("password", password);
                try {
                    Connection connection = logIn(server, properties, applySettings);
                    remember(server, password);
                    return connection;
                } catch (SQLException e) {
                    if (!INVALID_PASSWORD.equals(e.getSQLState())) {
                        throw e;
                    }
                }
            }
            throw rejected;
        }
    }

    private void remember(Conninfo server, String password) {
        try {
            storePassword(server, password);
        } catch (IOException e) {
            LOG.warn("Failed to update the password in {}: {}", passfileFor(server), FileErrors.describe(e));
        }
    }

    private Connection logIn(
            Conninfo server, Properties properties, BiFunction<SessionSettings, Conninfo, Conninfo> applySettings)
            throws SQLException {
        SessionSettings tried = settings();
        while (true) {
            applySettings
                    .apply(tried, server)
                    .get("options")
                    .ifPresent(options -> properties.setProperty("options", options));
            try {
                Connection connection = DriverManager.getConnection(DriverSettings.URL, properties);
                accepted = tried;
                return connection;
            } catch (SQLException e) {
                tried = tried.older(e).orElseThrow(() -> explained(server, e));
            }
        }
    }

    /// Replaces driver errors that name JDBC properties or give no remedy.
    private static SQLException explained(Conninfo server, SQLException e) {
        if (String.valueOf(e.getMessage()).contains("does not support SSL")) {
            return new SQLException(
                    "the server does not support TLS, which is required; give it a certificate"
                            + " (pgbaton node enrol --postgres), or relax peer_sslmode in agent.conf (for other nodes)"
                            + " or sslmode in conninfo (for this node)",
                    REJECTED,
                    e);
        }
        if (String.valueOf(e.getMessage()).contains(CrlHostnameVerifier.class.getName())) {
            return new SQLException(
                    "the server certificate does not match host " + server.host() + " or is revoked",
                    e.getSQLState(),
                    e);
        }
        boolean methodRejected = REJECTED.equals(e.getSQLState())
                && String.valueOf(e.getMessage()).contains("requireAuth");
        return methodRejected
                ? new SQLException(
                        "the server requested an authentication method other than scram-sha-256, which would expose the password;"
                                + " see require_auth in conninfo",
                        INVALID_AUTHORIZATION)
                : e;
    }

    private Properties properties(Conninfo server, String passfileDatabase, Duration timeout) throws SQLException {
        Properties properties = DriverSettings.of(server);
        String seconds = Long.toString(Math.max(1, (timeout.toMillis() + 999) / 1000));
        properties.setProperty("connectTimeout", seconds);
        properties.setProperty("socketTimeout", seconds);
        properties.setProperty("tcpKeepAlive", "true");
        properties.setProperty("ApplicationName", "pgbaton-agent");
        server.get("password")
                .or(() -> Optional.ofNullable(System.getenv("PGPASSWORD")))
                .or(() -> Passfile.lookUp(passfileFor(server), withoutHostAddress(server), passfileDatabase))
                .ifPresent(password -> properties.setProperty("password", password));
        return properties;
    }

    /// Password files match on the host name, even if the address is known.
    private static Conninfo withoutHostAddress(Conninfo server) {
        return server.get("host").isPresent() ? server.without("hostaddr") : server;
    }

    /// Closes a connection that may already be broken.
    public static void discard(@Nullable Connection connection) {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (SQLException _) {
            // The connection is unusable either way.
        }
    }
}
