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

    private static final Pattern NUMERIC = Pattern.compile("\\[.*]|\\d{1,3}(\\.\\d{1,3}){3}");
    static final int NO_JSON = 415;

    private static final Set<HttpMethod> CHANGE_NOTHING =
            Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS, HttpMethod.TRACE);
    private static final Set<String> BY_THE_USER = Set.of("same-origin", "none");

    CrossSiteRules {
        names = Stream.concat(names.stream(), Stream.of("localhost"))
                .map(CrossSiteRules::nameIn)
                .collect(Collectors.toUnmodifiableSet());
    }

    /// `error` explains how to correct the request.
    record Refusal(int status, String error) {}

    Optional<Refusal> refusal(HttpMethod method, MultiMap headers) {
        String host = headers.get(HttpHeaders.HOST);
        if (host != null && !isOurs(nameIn(host))) {
            return refuse(
                    421,
                    "Host name \"" + nameIn(host)
                    + "\" is not allowed. Use the service's IP address, or add the name to pgbaton.http.hosts in its configuration");
        }
        if (CHANGE_NOTHING.contains(method)) {
            return Optional.empty();
        }
        if (isForeign(headers, host)) {
            return refuse(403, "Cross-site requests are not allowed to make changes");
        }
        return isJson(headers.get(HttpHeaders.CONTENT_TYPE))
                ? Optional.empty()
                : refuse(NO_JSON, "Only JSON is accepted. Set Content-Type: application/json");
    }

    private static Optional<Refusal> refuse(int status, String error) {
        return Optional.of(new Refusal(status, error));
    }

    private boolean isOurs(String name) {
        return names.contains(name) || NUMERIC.matcher(name).matches();
    }

    /// Browsers set these headers and do not let scripts override them. Other clients omit them.
    private static boolean isForeign(MultiMap headers, @Nullable String host) {
        String site = headers.get("Sec-Fetch-Site");
        String origin = headers.get(HttpHeaders.ORIGIN);
        return (site != null && !BY_THE_USER.contains(site))
                || (origin != null && !origin.replaceFirst("^https?://", "").equalsIgnoreCase(host));
    }

    /// A form cannot send JSON, and a cross-origin script needs a CORS preflight to do so.
    private static boolean isJson(@Nullable String type) {
        return type != null && type.split(";", 2)[0].strip().equalsIgnoreCase("application/json");
    }

    /// Returns the host without the port and the trailing dot.
    private static String nameIn(String host) {
        return host.strip().toLowerCase(Locale.ROOT).replaceFirst("\\.?(:\\d*)?$", "");
    }
}
