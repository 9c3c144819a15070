package io.pgbaton.agent.postgres;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.tls.ClientKey;
import io.pgbaton.agent.tls.SystemRoots;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.postgresql.PGProperty;

/// Translates libpq keywords into JDBC driver properties. Unsupported keywords are rejected when agent.conf is
/// read.
final class DriverSettings {

    /// With this URL, the driver takes host, port and database from the properties, so no external text is parsed
    /// as a URL.
    static final String URL = "jdbc:postgresql:///";

    private static final Map<String, PGProperty> NAMES = Map.ofEntries(
            Map.entry("channel_binding", PGProperty.CHANNEL_BINDING),
            Map.entry("gssencmode", PGProperty.GSS_ENC_MODE),
            Map.entry("krbsrvname", PGProperty.KERBEROS_SERVER_NAME),
            Map.entry("options", PGProperty.OPTIONS),
            Map.entry("require_auth", PGProperty.REQUIRE_AUTH),
            Map.entry("sslcert", PGProperty.SSL_CERT),
            Map.entry("sslkey", PGProperty.SSL_KEY),
            Map.entry("sslmode", PGProperty.SSL_MODE),
            Map.entry("sslnegotiation", PGProperty.SSL_NEGOTIATION),
            Map.entry("sslrootcert", PGProperty.SSL_ROOT_CERT));

    private static final String CANNOT_CONNECT = "08001";

    private DriverSettings() {}

    static Properties of(Conninfo server) throws SQLException {
        Properties properties = new Properties();
        PGProperty.PG_HOST.set(properties, server.host());
        PGProperty.PG_PORT.set(properties, server.port());
        PGProperty.PG_DBNAME.set(properties, server.database());
        PGProperty.USER.set(properties, server.user());
        PGProperty.SSL_MODE.set(properties, "prefer");
        PGProperty.REQUIRE_AUTH.set(properties, Conninfo.SCRAM_ONLY);
        NAMES.forEach((keyword, property) -> server.get(keyword).ifPresent(value -> property.set(properties, value)));
        if (server.get("sslrootcert").filter(SystemRoots.KEYWORD::equals).isPresent()) {
            PGProperty.SSL_MODE.set(properties, "verify-full");
            PGProperty.SSL_ROOT_CERT.set(properties, systemRoots());
        }
        server.get("sslcrl").filter(_ -> verifiesHostName(properties)).ifPresent(crlFile -> {
            PGProperty.SSL_HOSTNAME_VERIFIER.set(properties, CrlHostnameVerifier.class.getName());
            properties.setProperty(CrlHostnameVerifier.CRL_PROPERTY, crlFile);
        });
        setClientKey(server, properties);
        return properties;
    }

    private static boolean verifiesHostName(Properties properties) {
        return "verify-full".equals(PGProperty.SSL_MODE.getOrDefault(properties));
    }

    /// Sets the client key. Unlike libpq, the driver needs the key algorithm and has a different default file name.
    private static void setClientKey(Conninfo server, Properties properties) throws SQLException {
        Optional<ClientKey> clientKey =
                server.get("sslkey").map(Path::of).map(ClientKey::new).or(() -> defaultKey(server));
        if (clientKey.isEmpty()) {
            return;
        }
        Optional<String> problem = clientKey.get().problem();
        if (problem.isPresent()) {
            throw new SQLException("sslkey: " + problem.get(), CANNOT_CONNECT);
        }
        PGProperty.SSL_KEY.set(properties, clientKey.get().file().toString());
        clientKey.get().algorithm().ifPresent(algorithm -> PGProperty.PEM_KEY_ALGORITHM.set(properties, algorithm));
    }

    private static Optional<ClientKey> defaultKey(Conninfo server) {
        Path directory = Path.of(System.getProperty("user.home", "/"), ".postgresql");
        boolean hasCertificate = server.get("sslcert").isPresent() || Files.exists(directory.resolve("postgresql.crt"));
        return Optional.of(new ClientKey(directory.resolve("postgresql.key")))
                .filter(clientKey -> hasCertificate && Files.isReadable(clientKey.file()))
                .filter(clientKey -> clientKey.problem().isEmpty());
    }

    private static String systemRoots() throws SQLException {
        return SystemRoots.file()
                .map(Path::toString)
                .orElseThrow(() -> new SQLException(
                        "sslrootcert=system: no CA bundle was found in the standard locations;"
                                + " set SSL_CERT_FILE in the agent's environment",
                        CANNOT_CONNECT));
    }
}
