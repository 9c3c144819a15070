package io.pgbaton.notifier.httpclient;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
/// Chooses a proxy from `https_proxy`, `http_proxy` and `no_proxy`. The lower-case names take precedence over
/// the upper-case ones.

public record ProxyEnvironment(Optional<ForwardProxy> https, Optional<ForwardProxy> http, List<String> exceptions) {

    private static final Logger LOG = LoggerFactory.getLogger(ProxyEnvironment.class);

    public static ProxyEnvironment of(UnaryOperator<@Nullable String> environment) {
        return new ProxyEnvironment(
                proxy(environment, "https_proxy"),
                proxy(environment, "http_proxy"),
                List.of(variable(environment, "no_proxy")
                        .orElse("")
                        .toLowerCase(Locale.ROOT)
                        .split("[,\\s]+")));
    }

    private static Optional<String> variable(UnaryOperator<@Nullable String> environment, String name) {
        return Optional.ofNullable(environment.apply(name))
                .or(() -> Optional.ofNullable(environment.apply(name.toUpperCase(Locale.ROOT))))
                .map(String::strip)
                .filter(value -> !value.isEmpty());
    }

    /// The variable may be meant for other processes on this host, so an unsupported value is not fatal.
    private static Optional<ForwardProxy> proxy(UnaryOperator<@Nullable String> environment, String name) {
        Optional<String> value = variable(environment, name);
        Optional<ForwardProxy> proxy = value.flatMap(ForwardProxy::parse);
        if (value.isPresent() && proxy.isEmpty()) {
            LOG.warn("Ignoring {}: it is not an http or socks5 URL, such as http://proxy.example.com:3128", name);
        }
        return proxy;
    }

    public Optional<ForwardProxy> proxyFor(URI url) {
        boolean secure = "https".equalsIgnoreCase(url.getScheme());
        String host = HttpUrls.host(url).toLowerCase(Locale.ROOT);
        String withPort = host + ":" + HttpUrls.port(url, secure ? 443 : 80);
        boolean direct = exceptions.stream()
                .anyMatch(entry -> entry.equals("*")
                        || isInDomain(host, entry)
                        || isInDomain(withPort, entry)
                        || isInNetwork(host, entry));
        return (secure ? https : http).filter(_ -> !direct);
    }

    private static boolean isInDomain(String host, String entry) {
        return !entry.isEmpty() && ("." + host).endsWith("." + entry.replaceFirst("^\\*?\\.", ""));
    }

    /// Compares only literal addresses, and never resolves a name.
    private static boolean isInNetwork(String host, String entry) {
        String[] parts = entry.split("/", 2);
        try {
            byte[] network = InetAddress.ofLiteral(parts[0]).getAddress();
            byte[] address = InetAddress.ofLiteral(host).getAddress();
            int hostBits = parts.length == 1 ? 0 : network.length * Byte.SIZE - Integer.parseInt(parts[1]);
            return network.length == address.length
                    && new BigInteger(1, network)
                                    .xor(new BigInteger(1, address))
                                    .bitLength()
                            <= hostBits;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
