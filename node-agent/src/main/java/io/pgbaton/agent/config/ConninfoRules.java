package io.pgbaton.agent.config;

import io.pgbaton.agent.tls.ClientKey;
import io.pgbaton.agent.tls.SystemRoots;
import io.pgbaton.contracts.conf.ConfLine;
import io.pgbaton.credentials.renewal.CertificateHosts;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What of libpq's connection string a node may say of its own server. Agents read it with another driver,
/// other servers with libpq, so both have to mean the same by it: what they would not is refused by its name.
final class ConninfoRules {

    /// The driver keeps them as libpq does, or has them from the agent.
    private static final Set<String> UNDERSTOOD = Set.of(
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

    /// The same, where both know the same words.
    private static final Map<String, String> WORDS = Map.of(
            "channel_binding", "disable|prefer|require",
            "gssencmode", "disable|prefer|require",
            "require_auth", METHOD + "(," + METHOD + ")*|!" + METHOD + "(,!" + METHOD + ")*",
            "sslmode", "disable|allow|prefer|require|verify-ca|verify-full",
            "sslnegotiation", "postgres|direct");

    /// How long and how often only: libpq keeps them where servers stream; the agent has deadlines of its own.
    private static final Set<String> OF_LIBPQ = Set.of(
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

    /// These say nothing when they say this.
    private static final Map<String, String> ONLY =
            Map.of("target_session_attrs", "any", "load_balance_hosts", "disable", "replication", "false");

    /// They ask for more than the agent's own connections could keep.
    private static final Set<String> STRICTER = Set.of(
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

    /// What is wrong with it, without any value that could be a secret; empty when nothing is.
    static Optional<String> problem(Conninfo conninfo) {
        return ofLogin(conninfo).or(() -> ofPlace(conninfo));
    }

    /// The same of a witness, which has no server: how it logs in at the others'.
    static Optional<String> ofLogin(Conninfo conninfo) {
        return conninfo.keywords().entrySet().stream()
                .map(entry -> problem(entry.getKey(), entry.getValue()))
                .flatMap(Optional::stream)
                .findFirst()
                .or(() -> ofTls(conninfo));
    }

    /// Whether `channel_binding=require` can be asked of this login. It refuses every server that asks for no proof
    /// of a password, so nothing may speak for another way: a client's certificate, a method that is named, no
    /// password.
    static boolean provesAPasswordInTls(Conninfo login, Optional<Path> passfile) {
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

    /// Before 16 libpq knows no `require_auth`, and tells the password to whoever asks for it in clear text.
    static Optional<String> danger(Conninfo login, Optional<Path> passfile, Path dataDirectory) {
        boolean tells = login.get("channel_binding").filter("require"::equals).isEmpty()
                && !CertificateHosts.isLoopback(login.host())
                && linesOf(dataDirectory.resolve("PG_VERSION")).stream().anyMatch(major -> major.matches("1[0-5]"))
                && hasPassword(login, passfile);
        return tells
                ? Optional.of("PostgreSQL before 16 tells the password of " + login.user() + " to a false server that"
                        + " asks for it in clear text: set peer_sslmode = 'verify-full' and peer_channel_binding ="
                        + " 'require', or take the password out of the passfile where none is asked for")
                : Optional.empty();
    }

    /// Whether a line of the passfile that libpq would read is for this user.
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
        if (value.isEmpty() || OF_LIBPQ.contains(keyword)) {
            return Optional.empty();
        }
        if (value.chars().anyMatch(c -> c < ' ')) {
            return Optional.of(keyword + ": control characters are not possible here");
        }
        if (keyword.equals("port")) {
            return Endpoints.port(value).isPresent()
                    ? Optional.empty()
                    : Optional.of("port=" + value + ": one port from 1 to 65535 is expected");
        }
        if (UNDERSTOOD.contains(keyword)) {
            return Optional.empty();
        }
        if (WORDS.containsKey(keyword)) {
            return value.matches(WORDS.get(keyword))
                    ? Optional.empty()
                    : Optional.of(
                            keyword + "=" + ConfLine.shortened(value) + " is nothing that libpq and the agent know");
        }
        String only = ONLY.get(keyword);
        if (only != null) {
            return value.equals(only)
                    ? Optional.empty()
                    : Optional.of(keyword + "=" + value + ": it names this node's one server, whatever its role: leave "
                            + keyword + " out");
        }
        return Optional.of(refused(keyword));
    }

    private static String refused(String keyword) {
        return switch (keyword) {
            case "service", "servicefile" ->
                keyword + " is not read here: write what the service stands for, host=... port=... user=...";
            case "sslpassword" ->
                "sslpassword would stand in the process list: write the key without it (openssl pkcs8 -topk8 -nodes),"
                        + " for the server's user alone to read";
            default ->
                STRICTER.contains(keyword)
                        ? keyword + " cannot be kept by the agent's own connections: leave it out, and ask for it in"
                                + " pg_hba.conf or postgresql.conf"
                        : keyword + " is no keyword of libpq's connection strings";
        };
    }

    private static Optional<String> ofPlace(Conninfo conninfo) {
        String host = conninfo.get("host").orElse("");
        String address = conninfo.get("hostaddr").orElse("");
        if (host.contains(",") || address.contains(",")) {
            return Optional.of((host.contains(",") ? "host" : "hostaddr")
                    + " names several: it is to name this node's own server, and no other");
        }
        if (host.startsWith("/") || host.startsWith("@")) {
            return Optional.of("host=" + host
                    + " is a socket of this host: give the address by which every node reaches this server");
        }
        if (host.isEmpty() && address.isEmpty()) {
            return Optional.of("host is missing: the address by which every node reaches this server");
        }
        if (conninfo.place().isEmpty()) {
            return Optional.of("host=" + ConfLine.shortened(host.isEmpty() ? address : host)
                    + ": a host name or an address is expected, IPv6 without brackets");
        }
        if (!address.isEmpty() && !isNumeric(address)) {
            return Optional.of(
                    "hostaddr=" + ConfLine.shortened(address) + " is no numeric address: a name belongs into host");
        }
        boolean byName = conninfo.get("sslmode").filter("verify-full"::equals).isPresent();
        return byName && !host.isEmpty() && !address.isEmpty()
                ? Optional.of("hostaddr beside host and sslmode=verify-full: leave hostaddr out, the certificate is of"
                        + " the host")
                : Optional.empty();
    }

    private static boolean isNumeric(String address) {
        try {
            return InetAddress.ofLiteral(address) != null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static Optional<String> ofTls(Conninfo conninfo) {
        boolean system =
                conninfo.get("sslrootcert").filter(SystemRoots.KEYWORD::equals).isPresent();
        String mode = conninfo.get("sslmode").orElse("verify-full");
        // libpq looks at the list whenever it looks at certificates, the agent's driver only then
        boolean unheeded = conninfo.get("sslcrl").isPresent()
                && !List.of("verify-full", "disable")
                        .contains(system ? mode : conninfo.get("sslmode").orElse("prefer"));
        if (unheeded) {
            return Optional.of("sslcrl goes with sslmode=verify-full");
        }
        return system && !mode.equals("verify-full")
                ? Optional.of("sslmode=" + mode + " with sslrootcert=system, which is for verify-full alone")
                : conninfo.get("sslkey")
                        .flatMap(key -> new ClientKey(Path.of(key)).problem())
                        .map(problem -> "sslkey: " + problem);
    }
}
