package io.pgbaton.agent.postgres.session;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.postgres.files.DataDirectory;
import io.pgbaton.credentials.scram.SaltedPasswords;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import java.util.function.BiFunction;

/// Opens connections, each with a deadline on everything it does, and with settings of its own
/// ([SessionSettings]).
public final class Sessions {

    private static final int NEWEST = Integer.MAX_VALUE;
    private static final String REJECTED = "08004";
    private static final String NO_LOGIN = "28000";

    private final Optional<Path> configured;
    private volatile SessionSettings settings;

    /// The servers are of the version of the data directory here, if there is one; else that shows.
    public static Sessions of(AgentConfig config) {
        int major = new DataDirectory(config.server().dataDirectory())
                .majorVersion()
                .orElse(NEWEST);
        return new Sessions(config.server().replication().passfile(), SessionSettings.of(major));
    }

    public Sessions(Optional<Path> configured) {
        this(configured, SessionSettings.of(NEWEST));
    }

    private Sessions(Optional<Path> configured, SessionSettings settings) {
        this.settings = settings;
        this.configured = configured;
    }

    /// What this node is told counts before what another one says of itself, as in `primary_conninfo`.
    private Path passfileFor(Conninfo server) {
        return configured
                .or(() -> server.get("passfile").map(Path::of))
                .or(() -> Optional.ofNullable(System.getenv("PGPASSFILE")).map(Path::of))
                .orElseGet(() -> Path.of(System.getProperty("user.home", "/"), ".pgpass"));
    }

    /// `deadline` bounds connecting and each answer; it is counted in whole seconds, at least one.
    public Connection open(Conninfo server, Duration deadline) throws SQLException {
        return connect(server, properties(server, server.database(), deadline), SessionSettings::in);
    }

    /// One that only reads, and finds `default_transaction_read_only` as a client does.
    public Connection openReader(Conninfo server, Duration deadline) throws SQLException {
        return connect(server, properties(server, server.database(), deadline), SessionSettings::inReader);
    }

    /// What the servers that were reached know, to hand on to PostgreSQL's own programs.
    public SessionSettings settings() {
        return settings;
    }

    /// A physical replication connection: it takes replication commands, not SQL.
    public Connection openReplication(Conninfo server, Duration deadline) throws SQLException {
        Properties properties = properties(server, "replication", deadline);
        properties.setProperty("replication", "true");
        properties.setProperty("assumeMinServerVersion", "13");
        properties.setProperty("preferQueryMode", "simple");
        return connect(server, properties, SessionSettings::in);
    }

    private Connection connect(
            Conninfo server, Properties properties, BiFunction<SessionSettings, Conninfo, Conninfo> begun)
            throws SQLException {
        // not at the start, where a restarted agent has its lease to renew first
        SaltedPasswords.keep();
        SessionSettings tried = settings;
        while (true) {
            begun.apply(tried, server).get("options").ifPresent(options -> properties.setProperty("options", options));
            try {
                Connection connection = DriverManager.getConnection(DriverSettings.URL, properties);
                settings = tried;
                return connection;
            } catch (SQLException e) {
                tried = tried.older(e).orElseThrow(() -> explained(server, e));
            }
        }
    }

    /// The driver's own word for it names its property, or leaves out what to do.
    private static SQLException explained(Conninfo server, SQLException e) {
        if (String.valueOf(e.getMessage()).contains("does not support SSL")) {
            return new SQLException(
                    "the server has no TLS, and gets no login without it: give it a certificate"
                            + " (pgbaton node enrol --postgres), or ask for less (peer_sslmode of agent.conf for the"
                            + " others' servers, sslmode of conninfo for this node's own)",
                    REJECTED,
                    e);
        }
        if (String.valueOf(e.getMessage()).contains(UnrevokedServer.class.getName())) {
            return new SQLException(
                    "the certificate there names another host than " + server.host() + ", or is revoked",
                    e.getSQLState(),
                    e);
        }
        boolean method = REJECTED.equals(e.getSQLState())
                && String.valueOf(e.getMessage()).contains("requireAuth");
        return method
                ? new SQLException(
                        "the server asks for a password in a way that gives it away (not scram-sha-256): it gets none;"
                                + " see require_auth of conninfo",
                        NO_LOGIN)
                : e;
    }

    private Properties properties(Conninfo server, String passwordOf, Duration deadline) throws SQLException {
        Properties properties = DriverSettings.of(server);
        String seconds = Long.toString(Math.max(1, (deadline.toMillis() + 999) / 1000));
        properties.setProperty("connectTimeout", seconds);
        properties.setProperty("socketTimeout", seconds);
        properties.setProperty("tcpKeepAlive", "true");
        properties.setProperty("ApplicationName", "pgbaton-agent");
        server.get("password")
                .or(() -> Optional.ofNullable(System.getenv("PGPASSWORD")))
                .or(() -> Passfile.lookUp(passfileFor(server), asNamed(server), passwordOf))
                .ifPresent(password -> properties.setProperty("password", password));
        return properties;
    }

    /// A password file names hosts as people do, also where the address is known.
    private static Conninfo asNamed(Conninfo server) {
        return server.get("host").isPresent() ? server.without("hostaddr") : server;
    }
}
