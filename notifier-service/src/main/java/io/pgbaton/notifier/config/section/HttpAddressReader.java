package io.pgbaton.notifier.config.section;

import io.pgbaton.notifier.endpoint.PemAuthorities;
import io.pgbaton.notifier.post.HttpAddress;
import io.pgbaton.notifier.post.HttpTls;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Parses the URL, TLS settings and name of an HTTP receiver.
public final class HttpAddressReader {

    private static final KnownKey NAME =
            KnownKey.text("name", "receiver name in the delivery log; required if the URL is a reference");
    private static final List<KnownKey> KEYS = List.of(
            NAME,
            new KnownKey(
                    "allow-private",
                    KnownKey.Form.YES_NO,
                    "whether private and loopback addresses are allowed (default false)"),
            KnownKey.text("trust-file", "CA certificates (PEM) to trust instead of the JVM's trust store"),
            KnownKey.text("certificate-file", "client certificate (PEM); requires key-file"),
            KnownKey.text("key-file", "private key of the client certificate (unencrypted PKCS #8, PEM)"));

    private final SecretReader secrets;

    public HttpAddressReader(SecretReader secrets) {
        this.secrets = secrets;
    }

    /// Returns the given keys followed by the keys common to all HTTP receivers.
    public static List<KnownKey> keysWith(KnownKey... own) {
        List<KnownKey> all = new ArrayList<>(List.of(own));
        all.addAll(KEYS);
        return List.copyOf(all);
    }

    /// Parses the URL at `key` and the remaining settings from the entry `to`.
    public HttpAddress read(Section to, Section key) throws InvalidSubscriptions {
        return address(to, url(key, secrets.resolved(key)));
    }

    /// Parses the address of a service that has a default URL.
    public HttpAddress read(Section to, Section key, String usual) throws InvalidSubscriptions {
        return key.isThere() ? read(to, key) : address(to, URI.create(usual));
    }

    private HttpAddress address(Section to, URI url) throws InvalidSubscriptions {
        HttpAddress.Reach reach =
                to.at("allow-private").yesOrNo() ? HttpAddress.Reach.PRIVATE_TOO : HttpAddress.Reach.PUBLIC_ONLY;
        return new HttpAddress(url, reach, tls(to));
    }

    /// Returns the configured name, or else the host, port and path of a URL that is not a secret.
    public static String name(Section to, Section key, HttpAddress address) throws InvalidSubscriptions {
        Optional<String> given = to.at(NAME.name()).optionalText();
        if (given.isPresent()) {
            return given.get();
        }
        if (SecretReader.isReference(key.text())) {
            throw to.wrong("name is required when the URL is a reference");
        }
        URI url = address.url();
        String port = url.getPort() < 0 ? "" : ":" + url.getPort();
        // Omit the query, which often contains credentials.
        return url.getHost() + port + (url.getPath() == null ? "" : url.getPath());
    }

    private static URI url(Section key, String text) throws InvalidSubscriptions {
        String shown = SecretReader.isReference(key.text()) ? "the URL" : "\"" + text + "\"";
        try {
            URI url = new URI(text);
            String scheme = url.getScheme() == null ? "" : url.getScheme().toLowerCase(Locale.ROOT);
            boolean http = scheme.equals("http") || scheme.equals("https");
            if (!http || url.getHost() == null || url.getUserInfo() != null) {
                throw key.wrong(shown + " must be an http or https URL with a host and without credentials");
            }
            return url;
        } catch (URISyntaxException e) {
            throw key.wrong(shown + " is not a valid URL, such as https://example.com/hook");
        }
    }

    private HttpTls tls(Section to) throws InvalidSubscriptions {
        Section certificate = to.at("certificate-file");
        Section key = to.at("key-file");
        if (certificate.isThere() != key.isThere()) {
            throw to.wrong("certificate-file and key-file must be set together");
        }
        String shown = certificate.isThere() ? certificates(certificate) : "";
        String secret = key.isThere() ? secrets.content(key) : "";
        if (key.isThere() && !secret.contains("-----BEGIN PRIVATE KEY-----")) {
            throw key.wrong("the file " + key.text() + " does not contain an unencrypted PKCS #8 key in PEM format");
        }
        Section trusted = to.at("trust-file");
        return new HttpTls(trusted.isThere() ? certificates(trusted) : "", shown, secret);
    }

    private String certificates(Section file) throws InvalidSubscriptions {
        String pem = secrets.content(file);
        try {
            PemAuthorities.sockets(pem);
            return pem;
        } catch (GeneralSecurityException e) {
            throw file.wrong("the file " + file.text() + " does not contain PEM certificates");
        }
    }
}
