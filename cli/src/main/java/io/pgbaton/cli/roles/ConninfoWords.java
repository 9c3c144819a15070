package io.pgbaton.cli.roles;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.session.AgentConf;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Extracts `host`, `port`, `user` and `dbname` from `conninfo`, in libpq's keyword/value or URI format.
public final class ConninfoWords {

    private ConninfoWords() {}

    public static Map<String, String> of(AgentConf conf, String conninfo) {
        return conninfo.startsWith("postgres") ? ofUri(conf, conninfo) : ofPairs(conninfo);
    }

    /// Parses `keyword = value` pairs as libpq does: a quoted value may contain spaces, and a backslash escapes the
    /// next character.
    private static Map<String, String> ofPairs(String conninfo) {
        Map<String, String> words = new HashMap<>();
        int at = 0;
        for (int equals = conninfo.indexOf('='); equals >= 0; equals = conninfo.indexOf('=', at)) {
            String keyword = conninfo.substring(at, equals).strip();
            int from = equals + 1;
            while (from < conninfo.length() && Character.isWhitespace(conninfo.charAt(from))) {
                from++;
            }
            StringBuilder value = new StringBuilder();
            at = read(conninfo, from, value);
            words.put(keyword, value.toString());
        }
        return words;
    }

    /// Reads one value into `value` and returns the position after it.
    private static int read(String text, int from, StringBuilder value) {
        boolean quoted = from < text.length() && text.charAt(from) == '\'';
        for (int i = quoted ? from + 1 : from; i < text.length(); i++) {
            char c = text.charAt(i);
            if (quoted ? c == '\'' : Character.isWhitespace(c)) {
                return i + 1;
            }
            boolean escapes = c == '\\' && i + 1 < text.length();
            value.append(escapes ? text.charAt(i + 1) : c);
            i += escapes ? 1 : 0;
        }
        return text.length();
    }

    private static Map<String, String> ofUri(AgentConf conf, String conninfo) {
        try {
            URI uri = URI.create(conninfo);
            Map<String, String> words = new HashMap<>();
            Optional.ofNullable(uri.getUserInfo()).ifPresent(user -> words.put("user", user.replaceFirst(":.*", "")));
            Optional.ofNullable(uri.getPath())
                    .filter(path -> path.length() > 1)
                    .ifPresent(path -> words.put("dbname", path.substring(1)));
            Optional.ofNullable(uri.getHost()).ifPresent(host -> words.put("host", host.replaceAll("[\\[\\]]", "")));
            if (uri.getPort() > 0) {
                words.put("port", Integer.toString(uri.getPort()));
            }
            return words;
        } catch (IllegalArgumentException e) {
            // Do not include the value in the message, because it may contain a password.
            throw CommandFailed.badConfig(conf.file() + ": conninfo is not a valid connection string");
        }
    }
}
