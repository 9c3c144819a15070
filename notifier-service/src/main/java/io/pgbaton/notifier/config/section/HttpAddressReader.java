package io.pgbaton.notifier.config.section;

import io.pgbaton.notifier.httpclient.ForwardProxy;
import io.pgbaton.notifier.httpclient.HttpAddress;
import io.pgbaton.notifier.httpclient.HttpTls;
import io.pgbaton.notifier.httpclient.HttpUrls;
import io.pgbaton.notifier.receiver.PemTrustStore;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Parses the URL, TLS settings and name of an HTTP receiver.
public final class HttpAddressReader {

    private static final KeyDefinition NAME =
            KeyDefinition.text("name", "receiver name in the delivery log; required if the URL is a reference");
    private static final List<KeyDefinition> KEYS = List.of(
            NAME,
            new KeyDefinition(
                    "allow-private",
                    KeyDefinition.ValueType.YES_NO,
                    "whether private and loopback addresses are allowed (default false)"),
            KeyDefinition.text(
                    "proxy", "URL of a forward proxy, or none (default: from https_proxy, http_proxy and no_proxy)"),
            KeyDefinition.text("trust-file", "CA certificates (PEM) to trust instead of the JVM's trust store"),
            KeyDefinition.text("certificate-file", "client certificate (PEM); requires key-file"),
            KeyDefinition.text("key-file", "private key of the client certificate (unencrypted PKCS #8, PEM)"));

    private final SecretReader secrets;

    public HttpAddressReader(SecretReader secrets) {
        this.secrets = secrets;
    }

    /// Returns the given keys followed by the keys common to all HTTP receivers.
    public static List<KeyDefinition> keysWith(KeyDefinition... typeKeys) {
        List<KeyDefinition> all = new ArrayList<>(List.of(typeKeys));
        all.addAll(KEYS);
        HttpHeadersReader.KEYS.stream()
                .filter(key -> Stream.of(typeKeys).map(KeyDefinition::name).noneMatch(key.name()::equals))
                .forEach(all::add);
        return List.copyOf(all);
    }

    /// Parses the URL at `key` and the remaining settings from the entry `to`.
    public HttpAddress read(ConfigNode to, ConfigNode key) throws InvalidSubscriptionsException {
        return address(to, url(key, secrets.resolved(key)));
    }

    /// Parses the address of a service that has a default URL.
    public HttpAddress read(ConfigNode to, ConfigNode key, String defaultUrl) throws InvalidSubscriptionsException {
        return key.isPresent() ? read(to, key) : address(to, URI.create(defaultUrl));
    }

    private HttpAddress address(ConfigNode to, URI url) throws InvalidSubscriptionsException {
        HttpAddress.AddressPolicy reach = to.at("allow-private").asBoolean()
                ? HttpAddress.AddressPolicy.PRIVATE_TOO
                : HttpAddress.AddressPolicy.PUBLIC_ONLY;
        HttpHeadersReader headers = new HttpHeadersReader(secrets);
        Optional<ForwardProxy> proxy = to.at("proxy").isPresent()
                ? proxy(to.at("proxy"))
                : secrets.proxies().proxyFor(url);
        // A proxy's error page may echo the credentials.
        proxy.ifPresent(server -> headers.basic(server.user(), server.password()));
        return new HttpAddress(url, reach, tls(to), proxy, headers.read(to));
    }

    private Optional<ForwardProxy> proxy(ConfigNode key) throws InvalidSubscriptionsException {
        if (key.text().matches("(?i)none|false|off")) {
            return Optional.empty();
        }
        String url = key.text().contains("@") ? secrets.referenced(key) : secrets.resolved(key);
        return Optional.of(ForwardProxy.parse(url)
                .orElseThrow(() ->
                        key.invalid("expected none, or an http or socks5 URL such as http://proxy.example.com:3128")));
    }

    /// Returns the configured name, or else the host, port and path of a URL that is not a secret.
    public static String name(ConfigNode to, ConfigNode key, HttpAddress address) throws InvalidSubscriptionsException {
        Optional<String> configured = to.at(NAME.name()).optionalText();
        if (configured.isPresent()) {
            return configured.get();
        }
        if (SecretReader.isReference(key.text())) {
            throw to.invalid("name is required when the URL is a reference");
        }
        URI url = address.url();
        String port = HttpUrls.port(url, -1) < 0 ? "" : ":" + HttpUrls.port(url, -1);
        // Omit the query, which often contains credentials.
        return address.host() + port + (url.getPath() == null ? "" : url.getPath());
    }

    private static URI url(ConfigNode key, String text) throws InvalidSubscriptionsException {
        String shown = SecretReader.isReference(key.text()) || text.contains("@") ? "the URL" : "\"" + text + "\"";
        URI url = HttpUrls.parse(text)
                .orElseThrow(() -> key.invalid(shown + " is not a valid URL, such as https://example.com/hook"));
        if (!HttpUrls.isHttp(url) || !HttpUrls.credentials(url).isEmpty()) {
            throw key.invalid(shown + " must be an http or https URL with a host and without credentials");
        }
        if (url.getScheme().equalsIgnoreCase("https") && HttpUrls.host(url).contains("_")) {
            throw key.invalid(shown + " has an underscore in its host name, which the TLS client cannot verify");
        }
        return url;
    }

    private HttpTls tls(ConfigNode to) throws InvalidSubscriptionsException {
        ConfigNode certificate = to.at("certificate-file");
        ConfigNode key = to.at("key-file");
        if (certificate.isPresent() != key.isPresent()) {
            throw to.invalid("certificate-file and key-file must be set together");
        }
        String shown = certificate.isPresent() ? certificates(certificate) : "";
        String secret = key.isPresent() ? secrets.content(key) : "";
        if (key.isPresent() && !secret.contains("-----BEGIN PRIVATE KEY-----")) {
            throw key.invalid("the file " + key.text() + " does not contain an unencrypted PKCS #8 key in PEM format");
        }
        ConfigNode trusted = to.at("trust-file");
        return new HttpTls(trusted.isPresent() ? certificates(trusted) : "", shown, secret);
    }

    private String certificates(ConfigNode file) throws InvalidSubscriptionsException {
        String pem = secrets.content(file);
        try {
            PemTrustStore.socketFactory(pem);
            return pem;
        } catch (GeneralSecurityException e) {
            throw file.invalid("the file " + file.text() + " does not contain PEM certificates");
        }
    }
}
