package io.pgbaton.agent.access;

import io.pgbaton.contracts.operation.AccessSyntax;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A rule of `pg_hba.conf` for one database and one user.
///
/// @param address a CIDR range, a keyword or a host name; empty for `local`
/// @param method the authentication method with its options
public record HbaRule(String type, String database, String user, String address, String method) {

    private static final String ALL = "all";
    private static final Set<String> KEYWORDS = Set.of(ALL, "replication", "sameuser", "samerole", "samegroup");

    /// Returns one rule for each combination in the line, or none if it is incomplete. `expand` resolves `@file`.
    static List<HbaRule> parse(String line, Function<String, Stream<String>> expand) {
        List<String> fields = AccessSyntax.fields(line);
        if (fields.size() < 4) {
            return List.of();
        }
        String type = fields.getFirst().replace("\"", "");
        String address = type.equals("local") ? "" : fields.get(3).replace("\"", "");
        boolean masked = literal(address).isPresent();
        int method = type.equals("local") ? 3 : masked ? 5 : 4;
        if (fields.size() <= method) {
            return List.of();
        }
        String range = masked
                ? address + "/"
                        + literal(fields.get(4).replace("\"", ""))
                                .map(mask -> new BigInteger(1, mask).bitCount())
                                .orElse(-1)
                : address;
        return names(fields.get(1), expand)
                .flatMap(database -> names(fields.get(2), expand)
                        .map(user -> new HbaRule(
                                type, database, user, range, String.join(" ", fields.subList(method, fields.size())))))
                .toList();
    }

    private static Stream<String> names(String field, Function<String, Stream<String>> expand) {
        return AccessSyntax.items(field).stream()
                .flatMap(expand)
                .map(item -> item.matches("\"[^\"]+\"") ? name(item.replace("\"", "")) : item);
    }

    /// Quotes a name only if PostgreSQL would read it as something else.
    static String name(String text) {
        return text.matches("[\\w.-]+") && !KEYWORDS.contains(text) ? text : '"' + text.replace("\"", "\"\"") + '"';
    }

    String methodName() {
        return AccessSyntax.fields(method).getFirst().replace("\"", "");
    }

    /// Keeps the options that clients depend on. The others can hold secrets, and may differ between sites.
    HbaRule withoutPrivateOptions() {
        return new HbaRule(
                type,
                database,
                user,
                address,
                Stream.concat(
                                Stream.of(methodName()),
                                AccessSyntax.fields(method).stream()
                                        .map(option -> option.replace("\"", ""))
                                        .filter(option -> option.matches("(map|clientcert|clientname)=.*"))
                                        .sorted())
                        .collect(Collectors.joining(" ")));
    }

    /// Whether this rule matches every connection that `other` matches.
    boolean covers(HbaRule other) {
        return coversType(type, other.type)
                && coversDatabase(database, other.database)
                && coversUser(user, other.user)
                && coversAddress(address, other.address);
    }

    /// Returns this rule narrowed to the connections that `other` matches too.
    Optional<HbaRule> overlap(HbaRule other) {
        HbaRule narrow = new HbaRule(
                coversType(type, other.type) ? other.type : type,
                coversDatabase(database, other.database) ? other.database : database,
                coversUser(user, other.user) ? other.user : user,
                coversAddress(address, other.address) ? other.address : address,
                method);
        return Optional.of(narrow).filter(other::covers);
    }

    private static boolean coversType(String wide, String narrow) {
        return wide.equals(narrow) || (wide.equals("host") && narrow.startsWith("host"));
    }

    private static boolean coversDatabase(String wide, String narrow) {
        return wide.equals(narrow) || (wide.equals(ALL) && !narrow.equals("replication"));
    }

    private static boolean coversUser(String wide, String narrow) {
        return wide.equals(narrow) || wide.equals(ALL);
    }

    private static boolean coversAddress(String wide, String narrow) {
        return wide.equalsIgnoreCase(narrow)
                || wide.equals(ALL)
                || prefix(wide)
                        .flatMap(outer -> prefix(narrow).filter(inner -> inner.startsWith(outer)))
                        .isPresent();
    }

    /// Whether the address is exactly `host`.
    boolean isFrom(InetAddress host) {
        return prefix(address).equals(prefix(host.getHostAddress() + "/" + host.getAddress().length * Byte.SIZE))
                || (!address.isEmpty() && host.toString().startsWith(address + "/"));
    }

    /// Returns the address length and the significant bits of a CIDR range, as text.
    private static Optional<String> prefix(String range) {
        String[] parts = range.split("/", -1);
        return parts.length != 2 || !parts[1].matches("\\d{1,3}")
                ? Optional.empty()
                : literal(parts[0]).map(bytes -> {
                    int bits = bytes.length * Byte.SIZE;
                    return bits + ":"
                            + new BigInteger(1, bytes)
                                    .setBit(bits)
                                    .toString(2)
                                    .substring(1, 1 + Math.min(bits, Integer.parseInt(parts[1])));
                });
    }

    private static Optional<byte[]> literal(String address) {
        try {
            return Optional.of(InetAddress.ofLiteral(address).getAddress());
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    String line() {
        return type + " " + database + " " + user + (address.isEmpty() ? "" : " " + address) + " " + method;
    }
}
