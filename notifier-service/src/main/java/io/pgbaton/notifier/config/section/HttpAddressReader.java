package io.pgbaton.notifier.config.section;

import io.pgbaton.notifier.httpclient.HttpAddress;
import io.pgbaton.notifier.httpclient.HttpTls;
import io.pgbaton.notifier.receiver.PemTrustStore;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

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
        return new HttpAddress(url, reach, tls(to));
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
        String port = url.getPort() < 0 ? "" : ":" + url.getPort();
        // Omit the query, which often contains credentials.
        return url.getHost() + port + (url.getPath() == null ? "" : url.getPath());
    }

    private static URI url(ConfigNode key, String text) throws InvalidSubscriptionsException {
        String shown = SecretReader.isReference(key.text()) ? "the URL" : "\"" + text + "\"";
        try {
            URI url = new URI(text);
            String scheme = url.getScheme() == null ? "" : url.getScheme().toLowerCase(Locale.ROOT);
            boolean http = scheme.equals("http") || scheme.equals("https");
            if (!http || url.getHost() == null || url.getUserInfo() != null) {
                throw key.invalid(shown + " must be an http or https URL with a host and without credentials");
            }
            return url;
        } catch (URISyntaxException e) {
            throw key.invalid(shown + " is not a valid URL, such as https://example.com/hook");
        }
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
