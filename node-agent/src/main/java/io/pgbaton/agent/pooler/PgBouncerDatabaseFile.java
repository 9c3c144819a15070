package io.pgbaton.agent.pooler;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.state.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Sets `host` and `port` of the managed databases in PgBouncer's `[databases]` file, and keeps everything else.
/// The file may contain passwords, so no message quotes it. It is read as ISO 8859-1, which preserves every byte.
final class PgBouncerDatabaseFile {

    /// PgBouncer rejects a file that starts with the UTF-8 byte order mark.
    private static final String BYTE_ORDER_MARK = "\u00ef\u00bb\u00bf";

    /// The first line of a file that an older agent wrote. It would discourage users from adding options.
    private static final String OBSOLETE_HEADER = "; written by pgbaton: changes are lost\n";

    private static final String DATABASES = "databases";
    private static final Pattern SECTION = Pattern.compile("\\s*\\[([^\\]]*)\\]");
    private static final Pattern ENTRY =
            Pattern.compile("\\s*(?:'([^']+)'|([\\w.*$-]+))[ \\t]*=[ \\t]*(.*?)\\s*", Pattern.DOTALL);

    /// Unlike libpq, PgBouncer separates options only by spaces, and escapes a quote by doubling it.
    private static final Pattern OPTION = Pattern.compile("([^= ]++) *+= *+('(?:[^']++|'')*+'|[^' ][^ ]*+)(?: ++|\\z)");

    private PgBouncerDatabaseFile() {}

    static void pointTo(Path file, List<String> databases, Conninfo primary) throws IOException {
        if (!Files.exists(file)) {
            // Use default permissions: PgBouncer may run as another user and must be able to read the file.
            Files.createFile(file);
        }
        String before = Files.readString(file, StandardCharsets.ISO_8859_1);
        String after = rewrite(before, databases, primary);
        if (!after.equals(before)) {
            write(file.toRealPath(), after.getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    /// Returns `content` with each of `databases` pointing to `primary`. A missing entry is appended. Entries
    /// before the first section header count as databases, because the file may be included in that section.
    static String rewrite(String content, List<String> databases, Conninfo primary) throws IOException {
        String text = withoutPrefix(withoutPrefix(content, BYTE_ORDER_MARK), OBSOLETE_HEADER);
        String[] lines = text.split("\n", -1);
        Set<String> missing = new LinkedHashSet<>(databases);
        boolean inDatabases = true;
        boolean empty = true;
        for (int index = 0; index < lines.length; index++) {
            String line = lines[index];
            Matcher section = SECTION.matcher(line);
            Matcher entry = ENTRY.matcher(line);
            if (section.lookingAt()) {
                inDatabases = section.group(1).equals(DATABASES);
                empty = false;
                entry.region(section.end(), line.length());
            }
            if (inDatabases && entry.matches()) {
                empty = false;
                String name = entry.group(1) == null ? entry.group(2) : entry.group(1);
                if (databases.contains(name)) {
                    missing.remove(name);
                    lines[index] = line.substring(0, entry.start(3))
                            + withAddress(entry.group(3), name, primary)
                            + line.substring(entry.end(3));
                }
            }
        }
        return append(String.join("\n", lines), empty || !inDatabases, missing, primary);
    }

    private static String append(String text, boolean needsHeader, Set<String> names, Conninfo primary) {
        if (names.isEmpty()) {
            return text;
        }
        String newline = text.contains("\r\n") ? "\r\n" : "\n";
        StringBuilder result = new StringBuilder(text);
        if (!text.isEmpty() && !text.endsWith("\n")) {
            result.append(newline);
        }
        if (needsHeader) {
            result.append("[" + DATABASES + "]").append(newline);
        }
        for (String name : names) {
            result.append(name + " = host=" + primary.host() + " port=" + primary.port() + " dbname=" + name + newline);
        }
        return result.toString();
    }

    private static String withAddress(String options, String name, Conninfo primary) throws IOException {
        Map<String, String> address = Map.of("host", primary.host(), "port", Integer.toString(primary.port()));
        Map<String, String> missing = new TreeMap<>(address);
        StringBuilder result = new StringBuilder();
        Matcher option = OPTION.matcher(options);
        for (int at = 0; at < options.length(); at = option.end()) {
            if (!option.region(at, options.length()).lookingAt()) {
                throw new IOException("the entry of database " + name + " is not a list of key=value options");
            }
            missing.remove(option.group(1));
            result.append(options, at, option.start(2))
                    .append(address.getOrDefault(option.group(1), option.group(2)))
                    .append(options, option.end(2), option.end());
        }
        missing.forEach((key, value) -> result.append((result.isEmpty() ? "" : " ") + key + "=" + value));
        return result.toString();
    }

    private static String withoutPrefix(String text, String prefix) {
        return text.startsWith(prefix) ? text.substring(prefix.length()) : text;
    }

    /// An atomic replacement needs a writable directory. It also changes the owner and group, on which
    /// PgBouncer's access may depend. In those cases the file is overwritten instead.
    private static void write(Path file, byte[] content) throws IOException {
        if (!Files.isWritable(file) || (Files.isWritable(file.resolveSibling(".")) && isOwnedByAgent(file))) {
            DurableFiles.replace(file, content);
            return;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.wrap(content);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.truncate(content.length).force(true);
        }
    }

    private static boolean isOwnedByAgent(Path file) throws IOException {
        PosixFileAttributes actual = Files.readAttributes(file, PosixFileAttributes.class);
        PosixFileAttributes agent = Files.readAttributes(Path.of("/proc/self"), PosixFileAttributes.class);
        return actual.owner().equals(agent.owner()) && actual.group().equals(agent.group());
    }
}
