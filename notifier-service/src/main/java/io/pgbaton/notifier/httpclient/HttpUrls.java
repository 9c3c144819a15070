package io.pgbaton.notifier.httpclient;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses the URLs of the subscriptions file. [URI] alone rejects characters that browsers accept, and finds no
/// host in a name with an underscore.
public final class HttpUrls {

    private static final Pattern AUTHORITY = Pattern.compile("(?:(.*)@)?([\\w.-]+|\\[[0-9A-Fa-f:.]+])(?::(\\d{0,5}))?");
    private static final Pattern UNESCAPED = Pattern.compile("[|^`\"<>]");
    private static final int MAX_PORT = 65_535;

    private HttpUrls() {}

    /// Returns empty unless the text is a URL with a valid host and port.
    public static Optional<URI> parse(String text) {
        try {
            URI url = new URI(UNESCAPED
                    .matcher(text)
                    .replaceAll(found -> URLEncoder.encode(found.group(), StandardCharsets.UTF_8)));
            return Optional.of(url)
                    .filter(_ -> url.getScheme() != null && !host(url).isEmpty() && port(url, 0) <= MAX_PORT);
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    public static boolean isHttp(URI url) {
        return "http".equalsIgnoreCase(url.getScheme()) || "https".equalsIgnoreCase(url.getScheme());
    }

    /// Returns the percent-encoded `user:password`, or an empty string.
    public static String credentials(URI url) {
        return part(url, 1);
    }

    public static String host(URI url) {
        return part(url, 2);
    }

    public static int port(URI url, int defaultPort) {
        String port = part(url, 3);
        return port.isEmpty() ? defaultPort : Integer.parseInt(port);
    }

    private static String part(URI url, int group) {
        Matcher parts = AUTHORITY.matcher(Objects.requireNonNullElse(url.getRawAuthority(), ""));
        return parts.matches() ? Objects.requireNonNullElse(parts.group(group), "") : "";
    }
}
