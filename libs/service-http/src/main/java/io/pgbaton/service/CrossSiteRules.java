package io.pgbaton.service;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Protects against cross-site request forgery (CSRF). A page on another site can make a browser send requests, and
/// that browser may be on the internal network or have a session.
///
/// Also protects against DNS rebinding, in which an attacker points a domain at the service's address so that the
/// browser treats the attacker's page as same-origin. The `Host` header must therefore be one of `names` or an IP
/// address.
record CrossSiteRules(Set<String> names) {

    private static final Pattern IP_ADDRESS = Pattern.compile("\\[.*]|\\d{1,3}(\\.\\d{1,3}){3}");
    static final int UNSUPPORTED_MEDIA_TYPE = 415;

    private static final Set<HttpMethod> SAFE_METHODS =
            Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS, HttpMethod.TRACE);
    private static final Set<String> TRUSTED_FETCH_SITES = Set.of("same-origin", "none");

    CrossSiteRules {
        names = Stream.concat(names.stream(), Stream.of("localhost"))
                .map(CrossSiteRules::hostName)
                .collect(Collectors.toUnmodifiableSet());
    }

    /// `error` explains how to correct the request.
    record Rejection(int status, String error) {}

    Optional<Rejection> check(HttpMethod method, MultiMap headers) {
        String host = headers.get(HttpHeaders.HOST);
        if (host != null && !isAllowedHost(hostName(host))) {
            return reject(
                    421,
                    "Host name \"" + hostName(host)
                            + "\" is not allowed. Use the service's IP address, or add the name to pgbaton.http.hosts in its configuration");
        }
        if (SAFE_METHODS.contains(method)) {
            return Optional.empty();
        }
        if (isCrossSite(headers, host)) {
            return reject(403, "Cross-site requests are not allowed to make changes");
        }
        return isJson(headers.get(HttpHeaders.CONTENT_TYPE))
                ? Optional.empty()
                : reject(UNSUPPORTED_MEDIA_TYPE, "Only JSON is accepted. Set Content-Type: application/json");
    }

    private static Optional<Rejection> reject(int status, String error) {
        return Optional.of(new Rejection(status, error));
    }

    private boolean isAllowedHost(String name) {
        return names.contains(name) || IP_ADDRESS.matcher(name).matches();
    }

    /// Browsers set these headers and do not let scripts override them. Other clients omit them.
    private static boolean isCrossSite(MultiMap headers, @Nullable String host) {
        String site = headers.get("Sec-Fetch-Site");
        String origin = headers.get(HttpHeaders.ORIGIN);
        return (site != null && !TRUSTED_FETCH_SITES.contains(site))
                || (origin != null && !origin.replaceFirst("^https?://", "").equalsIgnoreCase(host));
    }

    /// A form cannot send JSON, and a cross-origin script needs a CORS preflight to do so.
    private static boolean isJson(@Nullable String type) {
        return type != null && type.split(";", 2)[0].strip().equalsIgnoreCase("application/json");
    }

    /// Returns the host without the port and the trailing dot.
    private static String hostName(String host) {
        return host.strip().toLowerCase(Locale.ROOT).replaceFirst("\\.?(:\\d*)?$", "");
    }
}
