package io.pgbaton.contracts.conf;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/// Parses libpq connection strings.
public final class ConninfoSyntax {

    private ConninfoSyntax() {}

    /// Returns the keywords of `host=a dbname='x y'` or of a `postgresql://` URI, in their order. Throws
    /// [IllegalArgumentException] for any other text.
    public static Map<String, String> parse(String text) {
        String trimmed = text.strip();
        if (trimmed.startsWith("postgresql://") || trimmed.startsWith("postgres://")) {
            return uri(trimmed.substring(trimmed.indexOf("://") + 3));
        }
        return new KeywordReader(trimmed).read();
    }

    private static Map<String, String> uri(String rest) {
        Map<String, String> keywords = new LinkedHashMap<>();
        int query = rest.indexOf('?');
        String path = query < 0 ? rest : rest.substring(0, query);
        int at = path.lastIndexOf('@');
        if (at >= 0) {
            String[] userInfo = path.substring(0, at).split(":", 2);
            put(keywords, "user", userInfo[0]);
            put(keywords, "password", userInfo.length > 1 ? userInfo[1] : "");
        }
        String[] address = path.substring(at + 1).split("/", 2);
        hostAndPort(keywords, address[0]);
        put(keywords, "dbname", address.length > 1 ? address[1] : "");
        if (query >= 0) {
            for (String pair : rest.substring(query + 1).split("&", -1)) {
                String[] keyValue = pair.split("=", 2);
                // JDBC's spelling, which libpq also accepts.
                boolean ssl = keyValue[0].equals("ssl") && keyValue.length > 1 && keyValue[1].equals("true");
                put(keywords, ssl ? "sslmode" : keyValue[0], ssl ? "require" : keyValue.length > 1 ? keyValue[1] : "");
            }
        }
        return keywords;
    }

    private static void hostAndPort(Map<String, String> keywords, String text) {
        int bracket = text.indexOf(']');
        int colon = text.indexOf(':', Math.max(bracket, 0));
        String host = colon < 0 ? text : text.substring(0, colon);
        boolean bracketed = host.startsWith("[") && host.endsWith("]");
        put(keywords, "host", bracketed ? host.substring(1, host.length() - 1) : host);
        put(keywords, "port", colon < 0 ? "" : text.substring(colon + 1));
    }

    private static void put(Map<String, String> keywords, String keyword, String encoded) {
        if (!encoded.isEmpty()) {
            keywords.put(keyword, URLDecoder.decode(encoded.replace("+", "%2B"), StandardCharsets.UTF_8));
        }
    }

    /// Parses `keyword = value` pairs. A single-quoted value may contain spaces, and a backslash escapes the next
    /// character.
    private static final class KeywordReader {
        private final String text;
        private int at;

        KeywordReader(String text) {
            this.text = text;
        }

        Map<String, String> read() {
            Map<String, String> keywords = new LinkedHashMap<>();
            skipWhitespace();
            while (at < text.length()) {
                int equals = text.indexOf('=', at);
                if (equals < 0) {
                    throw new IllegalArgumentException("expected keyword=value or a postgresql:// URI");
                }
                String keyword = text.substring(at, equals).strip();
                at = equals + 1;
                skipWhitespace();
                keywords.put(keyword, value());
                skipWhitespace();
            }
            return keywords;
        }

        private String value() {
            boolean quoted = at < text.length() && text.charAt(at) == '\'';
            if (quoted) {
                at++;
            }
            StringBuilder value = new StringBuilder();
            while (at < text.length()) {
                char c = text.charAt(at++);
                if (c == '\\' && at < text.length()) {
                    value.append(text.charAt(at++));
                } else if (quoted ? c == '\'' : Character.isWhitespace(c)) {
                    return value.toString();
                } else {
                    value.append(c);
                }
            }
            if (quoted) {
                throw new IllegalArgumentException("a closing quote is missing");
            }
            return value.toString();
        }

        private void skipWhitespace() {
            while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
                at++;
            }
        }
    }
}
