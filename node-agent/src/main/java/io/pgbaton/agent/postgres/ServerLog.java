package io.pgbaton.agent.postgres;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds startup errors in the server log. That is the file passed to `pg_ctl`, unless the configured options name
/// another file or the logging collector is enabled.
///
/// @param earlier the size of each file before the start in question
record ServerLog(Path defaultFile, List<String> ctlOptions, Map<Path, Long> earlier) {

    private static final String COLLECTOR_NOTICE = "Future log output will appear in directory \"";
    private static final int TAIL_BYTES = 16_384;
    private static final Pattern STARTUP_LINE = Pattern.compile("starting PostgreSQL [0-9]");
    private static final Pattern RECOVERY_ENDED = Pattern.compile("startup process \\(PID ([0-9]+)\\)");

    /// A FATAL error exits with code 1, and a PANIC aborts with signal 6.
    private static final Pattern RECOVERY_FAILED =
            Pattern.compile(RECOVERY_ENDED + " (exited with exit code 1|was terminated by signal 6)\\b");

    private static final Pattern FATAL_LINE = Pattern.compile("(?:FATAL|PANIC): +(.*)");

    /// An error from before logging is set up.
    private static final Pattern EARLY_ERROR = Pattern.compile("(?m)^postgres: (.*(?:\\n(?:Expected|but) .*)*)");
    /// The cause of "configuration file contains errors". The token could be part of a password.
    private static final Pattern BAD_SETTING =
            Pattern.compile("(?m)LOG: +((?:syntax error|unrecognized|invalid value).*?)(?:, near token.*)?$");
    /// The prefix of errors sent to clients while the server is not accepting connections.
    private static final String CLIENT_REJECTION = "the database system is";

    ServerLog(Path defaultFile, List<String> ctlOptions) {
        this(defaultFile, ctlOptions, Map.of());
    }

    /// Returns a log that has only what is written after this call.
    ServerLog fromNow(Path dataDirectory) {
        Map<Path, Long> sizes = new HashMap<>();
        Stream.of(logFile(), new ServerLog(defaultFile, ctlOptions).currentFile(dataDirectory))
                .forEach(file -> sizes.put(file, file.toFile().length()));
        return new ServerLog(defaultFile, ctlOptions, sizes);
    }

    /// Describes where the server log is, for messages.
    String location(Path dataDirectory) {
        return collector(dataDirectory)
                .map(directory -> "the newest file in " + directory)
                .orElseGet(() -> logFile().toString());
    }

    /// Returns the fatal error of the most recent start: that of the startup process if it failed, otherwise the
    /// last one. Empty if there is none. The message must be in English (see [EnglishLogRetry]).
    Optional<String> startupError(Path dataDirectory) {
        String text = lastStart(dataDirectory);
        List<String> lines = text.lines()
                .filter(line -> FATAL_LINE.matcher(line).find() && !line.contains(CLIENT_REJECTION))
                .toList();
        Matcher recovery = RECOVERY_ENDED.matcher(text);
        Pattern process = recovery.find() ? Pattern.compile("\\b" + recovery.group(1) + "\\b") : STARTUP_LINE;
        return lines.stream()
                .filter(line -> process.matcher(line).find())
                .findFirst()
                .or(() -> lines.stream().reduce((_, last) -> last))
                .map(FATAL_LINE::matcher)
                .filter(Matcher::find)
                .map(matcher -> matcher.group(1).strip())
                .map(error -> error
                        + first(BAD_SETTING, text)
                                .filter(_ -> error.endsWith("contains errors"))
                                .map(": "::concat)
                                .orElse(""))
                .or(() -> first(EARLY_ERROR, text)
                        .map(error -> error.replace("\nE", ". E").replace('\n', ' ')));
    }

    private static Optional<String> first(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1)).findFirst();
    }

    /// Like [#startupError], but only if the startup process of the most recent start has failed.
    Optional<String> recoveryError(Path dataDirectory) {
        return RECOVERY_FAILED.matcher(lastStart(dataDirectory)).find()
                ? startupError(dataDirectory)
                : Optional.empty();
    }

    private String lastStart(Path dataDirectory) {
        String text = tail(currentFile(dataDirectory));
        return text.substring(STARTUP_LINE
                .matcher(text)
                .results()
                .mapToInt(found -> found.start())
                .max()
                .orElse(0));
    }

    private Path currentFile(Path dataDirectory) {
        return collector(dataDirectory).flatMap(ServerLog::newest).orElseGet(this::logFile);
    }

    /// Returns the logging collector's directory, if the collector is enabled.
    private Optional<Path> collector(Path dataDirectory) {
        String text = tail(logFile());
        int at = text.lastIndexOf(COLLECTOR_NOTICE);
        int end = at < 0 ? -1 : text.indexOf('"', at + COLLECTOR_NOTICE.length());
        return end < 0
                ? Optional.empty()
                : Optional.of(dataDirectory.resolve(text.substring(at + COLLECTOR_NOTICE.length(), end)));
    }

    private static Optional<Path> newest(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(Files::isRegularFile)
                    .max(Comparator.comparingLong(file -> file.toFile().lastModified()));
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    private Path logFile() {
        Path file = defaultFile;
        for (int i = 0; i < ctlOptions.size(); i++) {
            String option = ctlOptions.get(i);
            if ((option.equals("-l") || option.equals("--log")) && i + 1 < ctlOptions.size()) {
                file = Path.of(ctlOptions.get(i + 1));
            } else if (option.startsWith("--log=")) {
                file = Path.of(option.substring("--log=".length()));
            } else if (option.startsWith("-l") && option.length() > 2) {
                file = Path.of(option.substring(2));
            }
        }
        return file;
    }

    /// Reads only the end of the file, which can be larger than the agent's heap.
    private String tail(Path file) {
        try (FileChannel log = FileChannel.open(file)) {
            long known = earlier.getOrDefault(file, 0L);
            log.position(Math.max(known <= log.size() ? known : 0, log.size() - TAIL_BYTES));
            return new String(Channels.newInputStream(log).readNBytes(TAIL_BYTES), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
