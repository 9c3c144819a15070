package io.pgbaton.agent.postgres;

import io.pgbaton.agent.concurrent.LogThrottle;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.state.FileModes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads and updates a PostgreSQL password file. Each line is `host:port:database:user:password`, `*` matches
/// anything, and a backslash escapes a colon.
final class Passfile {

    private static final Logger LOG = LoggerFactory.getLogger(Passfile.class);
    private static final LogThrottle PERMISSION_WARNINGS = new LogThrottle();

    private Passfile() {}

    /// Returns the password of the first matching line, as libpq does.
    static Optional<String> lookUp(Path file, Conninfo server, String database) {
        return matching(file, server, database).findFirst();
    }

    static Stream<String> matching(Path file, Conninfo server, String database) {
        List<String> wanted = List.of(server.hostName(), Integer.toString(server.port()), database, server.user());
        return linesOf(file).stream()
                .filter(line -> !line.startsWith("#"))
                .map(Passfile::fields)
                .filter(fields -> fields.size() >= 5 && matches(fields, wanted))
                .map(fields -> fields.get(4));
    }

    /// Puts a line for one server first. Other lines stay, because they may serve other clusters. The file is written
    /// in
    /// place, because its directory often belongs to root.
    static synchronized void put(Path file, Conninfo server, String password) throws IOException {
        String key = escaped(server.hostName()) + ":" + server.port() + ":*:" + escaped(server.user()) + ":";
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
                FileLock _ = channel.lock()) {
            String before = new String(Channels.newInputStream(channel).readAllBytes(), StandardCharsets.ISO_8859_1);
            String after = key + escaped(password) + "\n"
                    + before.lines()
                            .filter(line -> !line.startsWith(key))
                            .map(line -> line + "\n")
                            .collect(Collectors.joining());
            ByteBuffer bytes = StandardCharsets.ISO_8859_1.encode(after);
            while (bytes.hasRemaining()) {
                channel.write(bytes, bytes.position());
            }
            channel.truncate(bytes.limit()).force(true);
        }
    }

    /// Returns one character for each byte of the field.
    private static String escaped(String field) {
        return new String(
                field.replace("\\", "\\\\").replace(":", "\\:").getBytes(StandardCharsets.UTF_8),
                StandardCharsets.ISO_8859_1);
    }

    private static List<String> linesOf(Path file) {
        try {
            if (!Files.isRegularFile(file)) {
                return List.of();
            }
            if (FileModes.hasAnyPermission(file, FileModes.GROUP_AND_OTHERS)) {
                if (PERMISSION_WARNINGS.isDue()) {
                    LOG.warn(
                            "Ignoring passfile {} because it has group or world access. Run: chmod 0600 {}",
                            file,
                            file);
                }
                return List.of();
            }
            return Files.readAllLines(file);
        } catch (IOException e) {
            return List.of();
        }
    }

    private static boolean matches(List<String> fields, List<String> wanted) {
        for (int i = 0; i < wanted.size(); i++) {
            if (!fields.get(i).equals("*") && !fields.get(i).equals(wanted.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static List<String> fields(String line) {
        List<String> fields = new ArrayList<>();
        StringBuilder field = new StringBuilder();
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (c == '\\' && i + 1 < line.length()) {
                field.append(line.charAt(++i));
            } else if (c == ':') {
                fields.add(field.toString());
                field.setLength(0);
            } else {
                field.append(c);
            }
        }
        fields.add(field.toString());
        return fields;
    }
}
