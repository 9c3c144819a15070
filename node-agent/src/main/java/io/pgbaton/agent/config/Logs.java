package io.pgbaton.agent.config;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;

/// Configures logging: one line per message with time, level and text, written to standard error or `log_file`.
public final class Logs {

    private static final Logger KAFKA = Logger.getLogger("org.apache.kafka");
    private static final Logger DRIVER = Logger.getLogger("org.postgresql");
    private static final Logger VERTX = Logger.getLogger("io.vertx");
    private static final Logger NETTY = Logger.getLogger("io.netty");

    private Logs() {}

    public static void configure(AgentConfig.Logging logging) {
        Logger root = Logger.getLogger("");
        for (Handler handler : root.getHandlers()) {
            root.removeHandler(handler);
        }
        Handler handler = handler(logging);
        handler.setFormatter(new SingleLineFormatter());
        handler.setLevel(Level.ALL);
        root.addHandler(handler);
        root.setLevel(level(logging.level()));
        // The agent reports an unavailable broker, server or client itself, in one line, so silence the libraries.
        boolean debug = logging.level().equals("DEBUG");
        KAFKA.setLevel(debug ? Level.INFO : Level.OFF);
        DRIVER.setLevel(debug ? Level.INFO : Level.OFF);
        VERTX.setLevel(debug ? Level.INFO : Level.OFF);
        NETTY.setLevel(debug ? Level.INFO : Level.OFF);
    }

    /// Disables the Kafka client's logging, for callers that report Kafka errors themselves.
    public static void silenceKafka() {
        KAFKA.setLevel(Level.OFF);
    }

    private static Handler handler(AgentConfig.Logging logging) {
        try {
            return logging.file().isPresent()
                    ? new FlushingHandler(
                            new FileOutputStream(logging.file().get().toFile(), true))
                    : new FlushingHandler(System.err);
        } catch (IOException e) {
            throw new AgentConfigException(
                    "cannot open log_file '" + logging.file().orElseThrow() + "': " + e.getMessage());
        }
    }

    private static Level level(String name) {
        return switch (name) {
            case "DEBUG" -> Level.FINE;
            case "INFO", "NOTICE" -> Level.INFO;
            case "WARNING" -> Level.WARNING;
            default -> Level.SEVERE;
        };
    }

    /// During a handover two agents write to the same file. A `FileHandler` would switch to a different file
    /// instead.
    private static final class FlushingHandler extends StreamHandler {
        FlushingHandler(OutputStream stream) {
            super(stream, new SingleLineFormatter());
        }

        @Override
        public synchronized void publish(LogRecord entry) {
            super.publish(entry);
            flush();
        }
    }

    private static final class SingleLineFormatter extends Formatter {
        private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                        "yyyy-MM-dd HH:mm:ss.SSSXXX", Locale.ROOT)
                .withZone(ZoneId.systemDefault());

        @Override
        public String format(LogRecord entry) {
            StringBuilder line = new StringBuilder(TIME.format(entry.getInstant()))
                    .append(' ')
                    .append(name(entry.getLevel()))
                    .append(' ')
                    .append(formatMessage(entry).replace('\n', ' '));
            Throwable thrown = entry.getThrown();
            for (int i = 0; thrown != null && i < Math.min(3, thrown.getStackTrace().length); i++) {
                line.append(i == 0 ? " at " : " < ").append(thrown.getStackTrace()[i]);
            }
            return line.append(System.lineSeparator()).toString();
        }

        private static String name(Level level) {
            return level.equals(Level.SEVERE) ? "ERROR" : level.equals(Level.FINE) ? "DEBUG" : level.getName();
        }
    }
}
