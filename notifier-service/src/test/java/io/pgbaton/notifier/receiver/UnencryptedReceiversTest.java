package io.pgbaton.notifier.receiver;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.notifier.config.SubscriptionsFile;
import io.pgbaton.notifier.config.SubscriptionsReloader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the warning about receivers that do not use TLS.
class UnencryptedReceiversTest {

    private static final Map<String, String> ENVIRONMENT = Map.of("KEY", "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw");

    private static ReceiverRegistry directory(String tls, String mailHost) throws Exception {
        return new SubscriptionsFile(Path.of("subscriptions.yaml"), ENVIRONMENT::get)
                .check("""
                        smtp: {host: %s, tls: %s, from: pgbaton@example.com}
                        subscriptions:
                          - name: all
                            to:
                              - email: a@example.com
                              - {webhook: "http://hooks.example/T0P-S3CRET", name: far, secret: "${env:KEY}"}
                              - {webhook: "https://hooks.example/", name: safe, secret: "${env:KEY}"}
                              - {alertmanager: ["http://localhost:9093", "http://127.0.0.1:9094"]}
                        """.formatted(mailHost, tls))
                .directory();
    }

    @Test
    void listsUnencryptedReceiversByHostOnly() throws Exception {
        assertThat(directory("disabled", "mail.example").unencrypted())
                .containsExactly("http://hooks.example/…", "smtp://mail.example");
    }

    @Test
    void ignoresLoopbackAndTlsServers() throws Exception {
        assertThat(directory("disabled", "localhost").unencrypted()).containsExactly("http://hooks.example/…");
        assertThat(directory("required", "mail.example").unencrypted()).containsExactly("http://hooks.example/…");
    }

    @Test
    void warnsAtStartupAndAfterReload(@TempDir Path tempDirectory) throws Exception {
        Path file = tempDirectory.resolve("subscriptions.yaml");
        Logger log = Logger.getLogger(SubscriptionsReloader.class.getName());
        Warnings warnings = new Warnings();
        log.addHandler(warnings);
        try {
            subscribe(file, "http://first.test/T0P-S3CRET");
            SubscriptionsReloader reloader = new SubscriptionsReloader(new SubscriptionsFile(file, ENVIRONMENT::get));
            subscribe(file, "https://safe.test/T0P-S3CRET");
            reloader.reload();
            subscribe(file, "http://second.test/T0P-S3CRET");
            reloader.reload();
        } finally {
            log.removeHandler(warnings);
        }

        assertThat(warnings.lines).hasSize(2).noneMatch(line -> line.contains("T0P-S3CRET"));
        assertThat(warnings.lines.getFirst()).contains("do not use TLS", "http://first.test/…");
        assertThat(warnings.lines.getLast()).contains("do not use TLS", "http://second.test/…");
    }

    private static void subscribe(Path file, String url) throws IOException {
        Files.writeString(file, """
                subscriptions:
                  - name: all
                    to:
                      - {webhook: "%s", name: far, secret: "${env:KEY}"}
                """.formatted(url));
    }

    private static final class Warnings extends Handler {

        private final List<String> lines = new CopyOnWriteArrayList<>();

        @Override
        public void publish(LogRecord line) {
            if (line.getLevel().intValue() >= Level.WARNING.intValue()) {
                lines.add(String.valueOf(line.getMessage()));
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
