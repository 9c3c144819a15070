package io.pgbaton.notifier.httpclient;

import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.ProxyType;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// An HTTP or SOCKS5 proxy. `user` is empty if it needs no authentication.
public record ForwardProxy(ProxyType type, String host, int port, String user, String password) {

    private static final Map<String, ProxyType> TYPES =
            Map.of("http", ProxyType.HTTP, "socks5", ProxyType.SOCKS5, "socks5h", ProxyType.SOCKS5);

    /// Parses `[scheme://][user:password@]host[:port]`.
    public static Optional<ForwardProxy> parse(String text) {
        return HttpUrls.parse(text.contains("://") ? text : "http://" + text).flatMap(ForwardProxy::of);
    }

    private static Optional<ForwardProxy> of(URI url) {
        String[] login = HttpUrls.credentials(url).split(":", 2);
        return Optional.ofNullable(TYPES.get(url.getScheme().toLowerCase(Locale.ROOT)))
                .map(type -> new ForwardProxy(
                        type,
                        HttpUrls.host(url),
                        HttpUrls.port(url, type == ProxyType.HTTP ? 80 : 1080),
                        decoded(login[0]),
                        login.length > 1 ? decoded(login[1]) : ""));
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    ProxyOptions options() {
        ProxyOptions options = new ProxyOptions().setType(type).setHost(host).setPort(port);
        return user.isEmpty() ? options : options.setUsername(user).setPassword(password);
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
