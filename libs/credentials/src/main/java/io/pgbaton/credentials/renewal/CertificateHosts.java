package io.pgbaton.credentials.renewal;

import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The host names and IP addresses in a TLS server certificate.
public final class CertificateHosts {

    /// The loopback names, which appear in many certificates and belong to no particular identity.
    public static final List<String> LOCAL = List.of("localhost", "127.0.0.1", "0:0:0:0:0:0:0:1");

    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|[0-9a-fA-F.]*:[0-9a-fA-F:.]*");
    private static final Pattern NAME = Pattern.compile(
            "(?=.{1,253}$)[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9])?(\\.[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9])?)*");
    private static final Set<Integer> NAMES_AND_ADDRESSES = Set.of(2, 7); // RFC 5280: dNSName, iPAddress

    private CertificateHosts() {}

    /// Returns `hosts`, followed by the loopback names.
    public static List<String> withLocal(List<String> hosts) {
        return Stream.concat(hosts.stream(), LOCAL.stream()).distinct().toList();
    }

    /// Whether `host` is an IP address literal.
    public static boolean isAddress(String host) {
        return ADDRESS.matcher(host).matches();
    }

    /// Whether `host` is a loopback name or address. An IPv6 address may be in brackets.
    public static boolean isLoopback(String host) {
        return host.equals("localhost") || host.matches("127\\.[0-9.]+") || host.equals("::1") || host.equals("[::1]");
    }

    /// Normalizes an address or host name for comparison.
    public static String canonical(String host) {
        try {
            return isAddress(host) ? InetAddress.ofLiteral(host).getHostAddress() : host.toLowerCase(Locale.ROOT);
        } catch (IllegalArgumentException _) {
            return host; // not a valid address after all
        }
    }

    /// Whether `host` is a single host name or address, without wildcards.
    public static boolean isHost(String host) {
        return isAddress(host) || NAME.matcher(host).matches();
    }

    /// Returns each host once, although a node's certificate lists an address both as `iPAddress` and as `dNSName`.
    public static List<String> of(X509Certificate certificate) {
        try {
            Collection<List<?>> names =
                    Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.<List<?>>of());
            return names.stream()
                    .filter(name -> NAMES_AND_ADDRESSES.contains((Integer) name.getFirst()))
                    .map(name -> canonical(String.valueOf(name.get(1))))
                    .distinct()
                    .toList();
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }

    /// Matches a host against a pattern such as `*.db.example.org` or `10.0.3.*`. A `*` can span several DNS
    /// labels.
    public static boolean matches(String pattern, String host) {
        String expression = "\\Q" + pattern.replace("*", "\\E.*\\Q") + "\\E";
        return canonical(pattern).equals(canonical(host))
                || Pattern.compile(expression, Pattern.CASE_INSENSITIVE)
                        .matcher(host)
                        .matches();
    }
}
