package io.pgbaton.agent.config;

import io.pgbaton.agent.tls.ClientKey;
import io.pgbaton.agent.tls.SystemRoots;
import io.pgbaton.contracts.conf.ConfLine;
import io.pgbaton.contracts.id.PostgresVersion;
import io.pgbaton.contracts.id.PostgresVersion.Feature;
import io.pgbaton.credentials.renewal.CertificateHosts;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Validates a node's `conninfo`. Agents use it with the JDBC driver and other servers use it with libpq, so any
/// keyword that the two would interpret differently is rejected by name.
final class ConninfoRules {

    /// Keywords that the driver handles like libpq, or that the agent implements for it.
    private static final Set<String> SUPPORTED = Set.of(
            "host",
            "hostaddr",
            "port",
            "user",
            "password",
            "passfile",
            "dbname",
            "options",
            "sslcert",
            "sslcrl",
            "sslkey",
            "sslrootcert",
            "krbsrvname");

    private static final String METHOD = "(password|md5|gss|sspi|scram-sha-256|none)";

    /// Supported keywords with the values that both libpq and the driver accept.
    private static final Map<String, String> ALLOWED_VALUES = Map.of(
            "channel_binding", "disable|prefer|require",
            "gssencmode", "disable|prefer|require",
            "require_auth", METHOD + "(," + METHOD + ")*|!" + METHOD + "(,!" + METHOD + ")*",
            "sslmode", "disable|allow|prefer|require|verify-ca|verify-full",
            "sslnegotiation", "postgres|direct");

    /// Timeouts and similar options. libpq applies them to streaming, and the agent uses its own timeouts.
    private static final Set<String> LIBPQ_ONLY = Set.of(
            "application_name",
            "fallback_application_name",
            "client_encoding",
            "connect_timeout",
            "keepalives",
            "keepalives_idle",
            "keepalives_interval",
            "keepalives_count",
            "tcp_user_timeout",
            "sslcompression",
            "sslsni");

    /// Keywords that are accepted only with the value that has no effect.
    private static final Map<String, String> DEFAULT_ONLY =
            Map.of("target_session_attrs", "any", "load_balance_hosts", "disable", "replication", "false");

    /// Requirements that the agent's own connections cannot enforce.
    private static final Set<String> UNENFORCEABLE = Set.of(
            "gssdelegation",
            "gsslib",
            "min_protocol_version",
            "max_protocol_version",
            "requirepeer",
            "ssl_max_protocol_version",
            "ssl_min_protocol_version",
            "sslcertmode",
            "sslcrldir",
            "sslkeylogfile");

    private ConninfoRules() {}

    /// Returns the first problem, or empty if there is none. The message never contains a value that could be a
    /// secret.
    static Optional<String> problem(Conninfo conninfo) {
        return loginProblem(conninfo).or(() -> addressProblem(conninfo));
    }

    /// Validates only the login settings. This is all that applies to a witness, which has no server.
    static Optional<String> loginProblem(Conninfo conninfo) {
        return conninfo.keywords().entrySet().stream()
                .map(entry -> problem(entry.getKey(), entry.getValue()))
                .flatMap(Optional::stream)
                .findFirst()
                .or(() -> tlsProblem(conninfo));
    }

    /// Returns whether `channel_binding=require` can be added to this login. That option rejects any server that
    /// does not use SCRAM, so there must be a password and no sign of another method, such as a client certificate
    /// or `require_auth`.
    static boolean supportsChannelBinding(Conninfo login, Optional<Path> passfile) {
        String mode = login.get("sslmode")
                .orElse(
                        login.get("sslrootcert")
                                        .filter(SystemRoots.KEYWORD::equals)
                                        .isPresent()
                                ? "verify-full"
                                : "");
        return List.of("require", "verify-ca", "verify-full").contains(mode)
                && login.get("sslcert").isEmpty()
                && !Files.exists(home().resolve(".postgresql/postgresql.crt"))
                && login.get("krbsrvname").isEmpty()
                && login.get("gssencmode").filter("require"::equals).isEmpty()
                && login.get("require_auth").orElse("scram-sha-256").equals("scram-sha-256")
                && hasPassword(login, passfile);
    }

    /// Before version 16, libpq has no `require_auth` and sends the password to any server that requests it in
    /// cleartext.
    static Optional<String> cleartextPasswordWarning(Conninfo login, Optional<Path> passfile, Path dataDirectory) {
        boolean exposed = login.get("channel_binding").filter("require"::equals).isEmpty()
                && !CertificateHosts.isLoopback(login.host())
                && linesOf(dataDirectory.resolve("PG_VERSION")).stream()
                        .filter(major -> major.matches("\\d{2}"))
                        .anyMatch(major -> !new PostgresVersion(Integer.parseInt(major)).has(Feature.REQUIRE_AUTH))
                && hasPassword(login, passfile);
        return exposed
                ? Optional.of(
                        "PostgreSQL before version 16 would send the password of " + login.user() + " in cleartext to"
                                + " a server that impersonates a node: set peer_sslmode = 'verify-full' and peer_channel_binding ="
                                + " 'require', or remove the password from the password file if it is not needed")
                : Optional.empty();
    }

    /// Returns whether the password file that libpq would read has an entry for this user.
    private static boolean hasPassword(Conninfo login, Optional<Path> passfile) {
        Path file = passfile.or(() -> login.get("passfile").map(Path::of))
                .or(() -> Optional.ofNullable(System.getenv("PGPASSFILE")).map(Path::of))
                .orElseGet(() -> home().resolve(".pgpass"));
        return linesOf(file).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("(?<!\\\\):", -1))
                .anyMatch(fields ->
                        fields.length >= 5 && List.of("*", login.user()).contains(fields[3]));
    }

    private static Path home() {
        return Path.of(System.getProperty("user.home", "/"));
    }

    private static List<String> linesOf(Path file) {
        try {
            return Files.isRegularFile(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            return List.of();
        }
    }

    private static Optional<String> problem(String keyword, String value) {
        if (value.isEmpty() || LIBPQ_ONLY.contains(keyword)) {
            return Optional.empty();
        }
        if (value.chars().anyMatch(c -> c < ' ')) {
            return Optional.of(keyword + ": control characters are not allowed");
        }
        if (keyword.equals("port")) {
            return Endpoints.port(value).isPresent()
                    ? Optional.empty()
                    : Optional.of("port=" + value + ": expected a single port from 1 to 65535");
        }
        if (SUPPORTED.contains(keyword)) {
            return Optional.empty();
        }
        if (ALLOWED_VALUES.containsKey(keyword)) {
            return value.matches(ALLOWED_VALUES.get(keyword))
                    ? Optional.empty()
                    : Optional.of(keyword + "=" + ConfLine.shortened(value)
                            + " is not a value that both libpq and the agent support");
        }
        String only = DEFAULT_ONLY.get(keyword);
        if (only != null) {
            return value.equals(only)
                    ? Optional.empty()
                    : Optional.of(keyword + "=" + value
                            + ": conninfo must connect to this node's server in any role; remove " + keyword);
        }
        return Optional.of(unsupported(keyword));
    }

    private static String unsupported(String keyword) {
        return switch (keyword) {
            case "service", "servicefile" ->
                keyword + " is not supported: specify the connection directly with host=... port=... user=...";
            case "sslpassword" ->
                "sslpassword would be visible in the process list: store the key unencrypted (openssl pkcs8 -topk8 -nodes)"
                        + " and make it readable only by the PostgreSQL user";
            case "oauth_issuer", "oauth_client_id", "oauth_client_secret", "oauth_scope" ->
                keyword + " is not supported, because the agent cannot use OAuth: use a password or a certificate";
            case "scram_client_key", "scram_server_key" ->
                keyword + " would be visible in the process list: remove it, and use a password file";
            default ->
                UNENFORCEABLE.contains(keyword)
                        ? keyword
                                + " is not supported by the agent's connections: remove it, and enforce the requirement in"
                                + " pg_hba.conf or postgresql.conf"
                        : keyword + " is not a libpq connection keyword";
        };
    }

    private static Optional<String> addressProblem(Conninfo conninfo) {
        String host = conninfo.get("host").orElse("");
        String address = conninfo.get("hostaddr").orElse("");
        if (host.contains(",") || address.contains(",")) {
            return Optional.of((host.contains(",") ? "host" : "hostaddr")
                    + " lists several hosts: specify only this node's server");
        }
        if (host.startsWith("/") || host.startsWith("@")) {
            return Optional.of("host=" + host
                    + " is a Unix-domain socket: specify the address that all nodes use for this server");
        }
        if (host.isEmpty() && address.isEmpty()) {
            return Optional.of("host is missing: specify the address that all nodes use for this server");
        }
        if (conninfo.address().isEmpty()) {
            return Optional.of("host=" + ConfLine.shortened(host.isEmpty() ? address : host)
                    + ": expected a host name or an IP address (IPv6 without brackets)");
        }
        if (!address.isEmpty() && !isNumeric(address)) {
            return Optional.of(
                    "hostaddr=" + ConfLine.shortened(address) + " is not a numeric address: use host for a host name");
        }
        boolean byName = conninfo.get("sslmode").filter("verify-full"::equals).isPresent();
        return byName && !host.isEmpty() && !address.isEmpty()
                ? Optional.of("hostaddr cannot be combined with host and sslmode=verify-full: remove hostaddr, because"
                        + " the certificate is verified against host")
                : Optional.empty();
    }

    private static boolean isNumeric(String address) {
        try {
            return InetAddress.ofLiteral(address) != null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static Optional<String> tlsProblem(Conninfo conninfo) {
        boolean system =
                conninfo.get("sslrootcert").filter(SystemRoots.KEYWORD::equals).isPresent();
        String mode = conninfo.get("sslmode").orElse("verify-full");
        // libpq checks the CRL whenever it verifies certificates, but the agent's driver only with verify-full.
        boolean crlIgnored = conninfo.get("sslcrl").isPresent()
                && !List.of("verify-full", "disable")
                        .contains(system ? mode : conninfo.get("sslmode").orElse("prefer"));
        if (crlIgnored) {
            return Optional.of("sslcrl requires sslmode=verify-full");
        }
        return system && !mode.equals("verify-full")
                ? Optional.of("sslmode=" + mode + " cannot be used with sslrootcert=system, which requires verify-full")
                : conninfo.get("sslkey")
                        .flatMap(key -> new ClientKey(Path.of(key)).problem())
                        .map(problem -> "sslkey: " + problem);
    }
}
