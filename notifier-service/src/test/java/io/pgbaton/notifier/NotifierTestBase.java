package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.junit.UniqueName;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.sql.Sql;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// Gives each test its own notifier, database, cluster name, webhook and mailbox. Only the broker and the PostgreSQL
/// server are shared.
@RealPostgres
@SuppressWarnings("NullAway.Init")
abstract class NotifierTestBase {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    final String cluster = UniqueName.startingWith("c");
    final ReceivingHook hook = new ReceivingHook();
    final ReceivingMailbox mailbox = new ReceivingMailbox();

    @TempDir
    Path directory;

    RunningNotifier notifier;
    private String jdbcUrl;

    @BeforeEach
    void createNotifier(PostgresServer postgres) {
        jdbcUrl = createDatabase(postgres);
        notifier = new RunningNotifier(KafkaBroker.shared(), jdbcUrl, directory, "subscriptions: []");
    }

    /// Returns the JDBC URL of the notifier's database.
    String createDatabase(PostgresServer postgres) {
        return postgres.createDatabase(cluster);
    }

    @AfterEach
    void stopNotifierAndReceivers() {
        notifier.close();
        hook.close();
        mailbox.close();
    }

    /// Writes the subscriptions file and adds the mailbox as its SMTP server. `$CLUSTER` and `$HOOK` stand for the
    /// cluster name and the webhook's URL.
    void subscribe(String yaml) {
        notifier.subscribe(yaml.replace("$CLUSTER", cluster).replace("$HOOK", hook.url())
                + "smtp: {host: 127.0.0.1, port: %d, tls: disabled, from: pgbaton@example.com}\n"
                        .formatted(mailbox.port()));
    }

    /// Returns a subscription of the mailbox and the webhook to these events of the cluster.
    static String mailAndHook(String events) {
        return """
                subscriptions:
                  - name: everything
                    match: {clusters: [$CLUSTER], events: ["%s"]}
                    to:
                      - email: dba@example.com
                      - {webhook: "$HOOK", name: hook, secret: "${env:HOOK_SECRET}", allow-private: true}
                """.formatted(events);
    }

    void start() {
        start(mailAndHook("*"));
    }

    void start(String yaml) {
        subscribe(yaml);
        notifier.start();
        awaitReady();
    }

    void restart() {
        notifier.stop();
        notifier.start();
        awaitReady();
    }

    private void awaitReady() {
        await().atMost(TIMEOUT).until(() -> notifier.isReady() && notifier.metric("notifier.log.available") == 1);
    }

    /// Returns the first column of the first row, or an empty string for no row or NULL.
    String query(String sql) {
        try (Connection connection = DriverManager.getConnection(jdbcUrl)) {
            return Sql.of(sql)
                    .find(connection, row -> Objects.toString(row.getString(1), ""))
                    .orElse("");
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    /// Waits until exactly `count` rows of the delivery log meet the SQL condition.
    void awaitLogged(int count, String condition) {
        String sql = "SELECT count(*) FROM notifier.deliveries WHERE " + condition;
        await(sql).atMost(TIMEOUT).until(() -> query(sql), Integer.toString(count)::equals);
    }

    void awaitMails(int count) {
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(subjects()).hasSize(count));
    }

    void awaitPosts(int count) {
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(hook.received()).hasSize(count));
    }

    List<String> subjects() {
        return mailbox.messages().stream()
                .map(mail -> ReceivingMailbox.header(mail, "Subject"))
                .toList();
    }
}
