package io.pgbaton.agent.postgres;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds startup errors in the server log. That is the file passed to `pg_ctl`, unless the configured options name
/// another file or the logging collector is enabled.
record ServerLog(Path given, List<String> ctlOptions) {

    private static final String HANDED_ON = "Future log output will appear in directory \"";
    private static final int TAIL = 16_384;
    private static final Pattern BEGINNING = Pattern.compile("starting PostgreSQL [0-9]");
    private static final Pattern RECOVERY_ENDED = Pattern.compile("startup process \\(PID ([0-9]+)\\)");
    private static final Pattern LAST_WORDS = Pattern.compile("(?:FATAL|PANIC): +(.*)");

    /// The prefix of errors sent to clients while the server is not accepting connections.
    private static final String TO_CLIENTS = "the database system is";

    /// Describes where the server log is, for messages.
    String place(Path dataDirectory) {
        return collector(dataDirectory)
                .map(directory -> "the newest file in " + directory)
                .orElseGet(() -> named().toString());
    }

    /// Returns the fatal error of the most recent start: that of the startup process if it failed, otherwise the
    /// last one. Empty if there is none or the server log is not in English.
    Optional<String> lastWords(Path dataDirectory) {
        String said = tail(collector(dataDirectory).flatMap(ServerLog::newest).orElseGet(this::named));
        Matcher beginning = BEGINNING.matcher(said);
        int from = beginning.results().mapToInt(found -> found.start()).max().orElse(0);
        List<String> lines = said.substring(from)
                .lines()
                .filter(line -> LAST_WORDS.matcher(line).find() && !line.contains(TO_CLIENTS))
                .toList();
        Matcher recovery = RECOVERY_ENDED.matcher(said);
        Pattern process = recovery.find(from) ? Pattern.compile("\\b" + recovery.group(1) + "\\b") : BEGINNING;
        return lines.stream()
                .filter(line -> process.matcher(line).find())
                .findFirst()
                .or(() -> lines.stream().reduce((_, last) -> last))
                .map(LAST_WORDS::matcher)
                .filter(Matcher::find)
                .map(words -> words.group(1).strip());
    }

    /// Returns the logging collector's directory, if the collector is enabled.
    private Optional<Path> collector(Path dataDirectory) {
        String said = tail(named());
        int at = said.lastIndexOf(HANDED_ON);
        int end = at < 0 ? -1 : said.indexOf('"', at + HANDED_ON.length());
        return end < 0
                ? Optional.empty()
                : Optional.of(dataDirectory.resolve(said.substring(at + HANDED_ON.length(), end)));
    }

    private static Optional<Path> newest(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(Files::isRegularFile)
                    .max(Comparator.comparingLong(file -> file.toFile().lastModified()));
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    private Path named() {
        Path file = given;
        for (int i = 0; i < ctlOptions.size(); i++) {
            String word = ctlOptions.get(i);
            if ((word.equals("-l") || word.equals("--log")) && i + 1 < ctlOptions.size()) {
                file = Path.of(ctlOptions.get(i + 1));
            } else if (word.startsWith("--log=")) {
                file = Path.of(word.substring("--log=".length()));
            } else if (word.startsWith("-l") && word.length() > 2) {
                file = Path.of(word.substring(2));
            }
        }
        return file;
    }

    /// Reads only the end of the file, which can be larger than the agent's heap.
    private static String tail(Path file) {
        try (FileChannel log = FileChannel.open(file)) {
            log.position(Math.max(0, log.size() - TAIL));
            return new String(Channels.newInputStream(log).readNBytes(TAIL), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
