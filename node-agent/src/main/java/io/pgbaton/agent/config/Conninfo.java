package io.pgbaton.agent.config;

import io.pgbaton.agent.tls.SystemRoots;
import io.pgbaton.contracts.conf.ConninfoSyntax;
import io.pgbaton.contracts.id.PostgresVersion;
import io.pgbaton.contracts.id.PostgresVersion.Feature;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A libpq connection string: `host=a port=5432 dbname='x y'` or `postgresql://user@a:5432/db?sslmode=require`.
/// [#toString] never shows the password.
public record Conninfo(Map<String, String> keywords) {

    /// The default `require_auth`: a password is only ever used with SCRAM, never sent in cleartext or as MD5.
    /// Methods without a password (certificate, GSSAPI, `peer`, `trust`) still work.
    public static final String SCRAM_ONLY = "!password,!md5";

    private static final List<String> ADDRESS_KEYWORDS = List.of("host", "hostaddr", "port");
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9.:_-]{1,253}");

    public Conninfo {
        keywords = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(keywords));
    }

    public static Conninfo parse(String text) {
        return new Conninfo(ConninfoSyntax.parse(text));
    }

    /// Parses `host` or `host:port`, with an IPv6 address in brackets.
    public static Optional<Conninfo> ofEndpoint(String text) {
        return Endpoints.endpoint(text)
                .or(() -> Endpoints.endpoint(text + ":5432"))
                .flatMap(endpoint -> new Conninfo(
                                Map.of("host", endpoint.host(), "port", Integer.toString(endpoint.port())))
                        .address());
    }

    /// Returns the address as [#ofEndpoint] reads it.
    public String endpoint() {
        return new Endpoints.Endpoint(host(), port()).urlHost() + ":" + port();
    }

    public Optional<String> get(String keyword) {
        return Optional.ofNullable(keywords.get(keyword)).filter(value -> !value.isEmpty());
    }

    /// Returns the first host, preferring `hostaddr`. A socket directory is returned as `localhost`.
    public String host() {
        return first(get("hostaddr").or(() -> get("host")).orElse(""));
    }

    /// Returns the host that libpq uses for the password file lookup, preferring `host` over `hostaddr`.
    public String hostName() {
        return first(get("host").or(() -> get("hostaddr")).orElse(""));
    }

    /// Returns only the host and port, or empty if either is invalid.
    public Optional<Conninfo> address() {
        Map<String, String> address = new LinkedHashMap<>();
        ADDRESS_KEYWORDS.forEach(keyword -> get(keyword).ifPresent(value -> address.put(keyword, value)));
        boolean named = address.containsKey("host") || address.containsKey("hostaddr");
        boolean plain = Stream.of("host", "hostaddr")
                .flatMap(keyword -> get(keyword).stream())
                .allMatch(host -> HOST.matcher(host).matches());
        return named && plain && Endpoints.port(get("port").orElse("5432")).isPresent()
                ? Optional.of(new Conninfo(address))
                : Optional.empty();
    }

    /// Returns these settings for another server. The password is omitted, because it comes from the password file.
    public Conninfo at(Conninfo address) {
        Map<String, String> merged = new LinkedHashMap<>(address.keywords);
        keywords.forEach((keyword, value) -> {
            if (!ADDRESS_KEYWORDS.contains(keyword) && !keyword.equals("password")) {
                merged.put(keyword, value);
            }
        });
        return new Conninfo(merged);
    }

    private static String first(String hosts) {
        int comma = hosts.indexOf(',');
        String host = comma < 0 ? hosts : hosts.substring(0, comma);
        return host.startsWith("/") || host.startsWith("@") || host.isEmpty() ? "localhost" : host;
    }

    /// Returns the first port, or -1 if it is invalid.
    public int port() {
        String ports = get("port").orElse("5432");
        int comma = ports.indexOf(',');
        return Endpoints.port(comma < 0 ? ports : ports.substring(0, comma)).orElse(-1);
    }

    public String user() {
        return get("user").orElse("postgres");
    }

    public String database() {
        return get("dbname").orElseGet(this::user);
    }

    public Conninfo with(String keyword, String value) {
        Map<String, String> changed = new LinkedHashMap<>(keywords);
        changed.put(keyword, value);
        return new Conninfo(changed);
    }

    public Conninfo without(String keyword) {
        Map<String, String> changed = new LinkedHashMap<>(keywords);
        changed.remove(keyword);
        return new Conninfo(changed);
    }

    /// Returns whether both have the same host and port.
    public boolean sameServerAs(Conninfo other) {
        return host().equals(other.host()) && port() == other.port();
    }

    /// Formats this as a libpq keyword/value string.
    public String format() {
        return keywords.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + quoted(entry.getValue()))
                .collect(Collectors.joining(" "));
    }

    /// Formats this for PostgreSQL's programs and WAL receivers, whose libpq has at least this major version. Omits
    /// the keywords that this version does not know, because libpq would reject the whole string.
    public String formatForLibpq(int major) {
        PostgresVersion libpq = new PostgresVersion(major);
        Map<String, String> known = new LinkedHashMap<>(keywords);
        known.put("require_auth", get("require_auth").orElse(SCRAM_ONLY));
        known.keySet().removeIf(keyword -> !libpq.knowsLibpqKeyword(keyword));
        if (SystemRoots.KEYWORD.equals(known.get("sslrootcert")) && !libpq.has(Feature.SYSTEM_ROOT_CERTIFICATES)) {
            // An older libpq reads the value as a file name, and does not imply verify-full.
            SystemRoots.file().ifPresent(bundle -> known.put("sslrootcert", bundle.toString()));
            known.put("sslmode", "verify-full");
        }
        return new Conninfo(known).format();
    }

    @Override
    public String toString() {
        return without("password").format();
    }

    private static String quoted(String value) {
        boolean plain = !value.isEmpty() && value.chars().noneMatch(c -> c <= ' ' || c == '\'' || c == '\\');
        return plain ? value : "'" + value.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
