package io.pgbaton.cli.member;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.session.AgentConf;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Extracts `host`, `port`, `user` and `dbname` from `conninfo`, in libpq's keyword/value or URI format.
public final class ConninfoParser {

    private ConninfoParser() {}

    public static Map<String, String> of(AgentConf conf, String conninfo) {
        return conninfo.startsWith("postgres") ? ofUri(conf, conninfo) : ofPairs(conninfo);
    }

    /// Parses `keyword = value` pairs as libpq does: a quoted value may contain spaces, and a backslash escapes the
    /// next character.
    public static Map<String, String> ofPairs(String conninfo) {
        Map<String, String> parameters = new HashMap<>();
        int position = 0;
        for (int equals = conninfo.indexOf('='); equals >= 0; equals = conninfo.indexOf('=', position)) {
            String keyword = conninfo.substring(position, equals).strip();
            int from = equals + 1;
            while (from < conninfo.length() && Character.isWhitespace(conninfo.charAt(from))) {
                from++;
            }
            StringBuilder value = new StringBuilder();
            position = read(conninfo, from, value);
            parameters.put(keyword, value.toString());
        }
        return parameters;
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
            Map<String, String> parameters = new HashMap<>();
            Optional.ofNullable(uri.getUserInfo())
                    .ifPresent(user -> parameters.put("user", user.replaceFirst(":.*", "")));
            Optional.ofNullable(uri.getPath())
                    .filter(path -> path.length() > 1)
                    .ifPresent(path -> parameters.put("dbname", path.substring(1)));
            Optional.ofNullable(uri.getHost())
                    .ifPresent(host -> parameters.put("host", host.replaceAll("[\\[\\]]", "")));
            if (uri.getPort() > 0) {
                parameters.put("port", Integer.toString(uri.getPort()));
            }
            return parameters;
        } catch (IllegalArgumentException e) {
            // Do not include the value in the message, because it may contain a password.
            throw CommandFailed.badConfig(conf.file() + ": conninfo is not a valid connection string");
        }
    }
}
