package io.pgbaton.notifier.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.contracts.Severity;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.receiver.SmtpConfig;
import io.pgbaton.notifier.receiver.integration.Webhook;
import io.pgbaton.notifier.route.Escalation;
import io.pgbaton.notifier.route.Glob;
import io.pgbaton.notifier.route.Subscription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubscriptionsFileTest {

    private static final String KEY = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
    private static final Map<String, String> ENVIRONMENT = Map.of(
            "KEY",
            KEY,
            "PASSWORD",
            "pw",
            "URL",
            "https://x.example/secret",
            "SHORT",
            "whsec_YWJj",
            "PGBATON_SMTP_PASSWORD",
            "pw",
            "PGBATON_ORDERS_SECRET",
            KEY);

    @TempDir
    private Path directory;

    private Subscriptions read(String yaml) throws InvalidSubscriptionsException {
        try {
            Path file = Files.writeString(directory.resolve("subscriptions.yaml"), yaml);
            return new SubscriptionsFile(file, ENVIRONMENT::get).read();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void parsesExampleFile() throws Exception {
        Path example = Path.of(SubscriptionsFile.class
                .getResource("/subscriptions-example.yaml")
                .toURI());

        Subscriptions settings = new SubscriptionsFile(example, ENVIRONMENT::get).read();

        assertThat(settings.routing().subscriptions())
                .extracting(Subscription::name)
                .containsExactly("on-call", "orders-team");
        SmtpConfig smtp = settings.directory().smtp().orElseThrow();
        assertThat(smtp.server().tls()).isEqualTo(SmtpConfig.Tls.REQUIRED);
        assertThat(smtp.server().port()).isEqualTo(587);
        assertThat(settings.routing().subscriptions().getFirst().match().minimum())
                .isEqualTo(Severity.WARNING);
        assertThat(settings.routing().subscriptions().getLast().match().clusters())
                .containsExactly(new Glob("orders"), new Glob("orders-*"));
    }

    @Test
    void readsSecretsFromEnvironmentAndFilesWithoutExposingThem() throws Exception {
        Files.writeString(directory.resolve("keys"), "# new\n" + KEY + "\n\n# old\n" + KEY + "\n");
        Subscriptions settings = read("""
                subscriptions:
                  - {name: a, to: {webhook: "${env:URL}", name: hidden, secret-file: keys, secret: "${env:KEY}"}}
                """);

        Webhook hook =
                (Webhook) settings.directory().of(ReceiverId.webhook("hidden")).orElseThrow();
        assertThat(hook.keys()).hasSize(3);
        assertThat(settings.toString()).doesNotContain("secret", KEY.substring(6));
    }

    @Test
    void parsesEveryReceiverTypeAndEachReplica() throws Exception {
        Files.writeString(directory.resolve("routing"), "0123456789abcdef0123456789abcdef\n");
        Subscriptions settings = read("""
                page: https://pgbaton.example.com
                smtp: {host: h, from: a@b.c}
                subscriptions:
                  - name: all
                    to:
                      - email: a@b.c
                      - {webhook: "https://x.example/h", secret: "${env:KEY}", format: binary}
                      - pagerduty: ${file:routing}
                      - {opsgenie: "${env:KEY}", url: https://api.eu.opsgenie.com}
                      - {alertmanager: ["http://am-1:9093", "http://am-2:9093"], labels: {team: payments}}
                      - slack: ${env:URL}
                      - {teams: "${env:URL}", name: dba}
                      - {post: "https://ntfy.example/", json: {topic: a, title: "${title}"}}
                      - command: /usr/local/bin/notify %n %e
                      - topic: payments.postgres
                """);

        assertThat(settings.routing().subscriptions().getFirst().to())
                .extracting(ReceiverId::toString)
                .containsExactly(
                        "mail:a@b.c",
                        "webhook:x.example/h",
                        "pagerduty:pagerduty",
                        "opsgenie:opsgenie",
                        "alertmanager:am-1:9093",
                        "alertmanager:am-2:9093",
                        "slack:slack",
                        "teams:dba",
                        "post:ntfy.example/",
                        "command:/usr/local/bin/notify",
                        "topic:payments.postgres");
        assertThat(settings.toString()).doesNotContain("0123456789abcdef", KEY.substring(6), "/secret");
    }

    @Test
    void parsesHoursLabelsAndEscalation() throws Exception {
        Subscription subscription = read("""
                smtp: {host: h, from: a@b.c}
                clusters: {"orders-*": {team: payments}}
                subscriptions:
                  - name: payments
                    match: {labels: {team: payments}}
                    to: {email: a@b.c}
                    when: {days: [mon-fri, sun], hours: "08:00-18:00", zone: Europe/Berlin}
                    escalate: {after: 15m, to: {email: boss@b.c}}
                """).routing().subscriptions().getFirst();

        assertThat(subscription.match().accepts(Events.failover("orders-1"))).isTrue();
        assertThat(subscription.match().accepts(Events.failover("billing"))).isFalse();
        assertThat(subscription.hours().orElseThrow().days()).hasSize(6);
        assertThat(subscription.escalation())
                .contains(new Escalation(Duration.ofMinutes(15), List.of(ReceiverId.mail("boss@b.c"))));
    }

    @Test
    void parsingSameFileTwiceGivesEqualResults() throws Exception {
        String yaml = "subscriptions: [{name: a, to: {webhook: 'https://x.example/h', secret: '${env:KEY}'}}]";

        assertThat(read(yaml)).isEqualTo(read(yaml));
    }

    @Test
    void namesWebhookAfterUrlWithoutQuery() throws Exception {
        Subscriptions settings = read(
                "subscriptions: [{name: a, to: {webhook: 'https://x.example:8/h?key=1', " + "secret: '${env:KEY}'}}]");

        assertThat(settings.routing().subscriptions().getFirst().to())
                .isEqualTo(List.of(ReceiverId.webhook("x.example:8/h")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{name: a, too: x} | subscriptions: unknown key \"too\"; allowed keys are digest, escalate, fallback, match, name, to, when",
                "{name: a} | subscriptions.to: at least one of alertmanager, command, email, opsgenie",
                "{to: {email: a@b.c}} | subscriptions.name: a value is required",
                "{name: a, to: {email: nobody}} | subscriptions.to.email: \"nobody\" must be a single email address",
                "{name: a, to: {email: a@b.c}} | smtp: email receivers require an SMTP server",
                "{name: a, to: {webhook: 'ftp://x/y', secret: '${env:KEY}'}} | to.webhook: \"ftp://x/y\" must be an http or https",
                "{name: a, to: {webhook: 'https://x/y'}} | to: a webhook requires a signing secret",
                "{name: a, to: {webhook: 'https://x/y', secret: whsec_x}} | to.secret: inline secrets are not allowed",
                "{name: a, to: {webhook: 'https://x/y', secret: '${env:NO}'}} | the environment variable NO is not set",
                "{name: a, to: {webhook: 'https://x/y', secret: '${env:SHORT}'}} | must be whsec_ followed by 24 to 64 bytes",
                "{name: a, to: {webhook: 'https://x/y', secret-file: none}} | to.secret-file: the file none cannot be read",
                "{name: a, to: {webhook: '${env:URL}', secret: '${env:KEY}'}} | to: name is required when the URL is a reference",
                "{name: a, match: {severity: LOUD}, to: {email: a@b.c}} | \"LOUD\" is not one of INFO, NOTICE, WARNING, ERROR,",
                "{name: a, match: {events: failover_done}, to: {email: a@b.c}} | \"failover_done\" matches no event type; valid types are",
                "{name: a, match: {clusters: 'A B'}, to: {email: a@b.c}} | match.clusters: \"A B\" is not a valid pattern",
                "{name: a, to: {webhook: 'https://x/y', secret: '${env:KEY}', allow-private: maybe}} | must be true or false",
                "{name: a, to: {webhook: 'https://x/y', secret: '${env:KEY}', format: xml}} | \"xml\" is not one of structured,",
                "{name: a, to: {email: a@b.c}, when: {days: mo}} | when.days: \"mo\" is not a day such as mon",
                "{name: a, to: {email: a@b.c}, when: {hours: 8-18}} | when.hours: \"8-18\" is not a time range such as 08:00-18:00",
                "{name: a, to: {email: a@b.c}, when: {zone: Berlin}} | when.zone: \"Berlin\" is not a time zone such as",
                "{name: a, to: {email: a@b.c}, escalate: {after: soon, to: {email: d@b.c}}} | \"soon\" is not a duration such as 15m",
                "{name: a, to: {email: a@b.c}, escalate: {after: 15m, to: {topic: t}}} | escalate.to: topic:t is an automated receiver",
                "{name: a, match: {labels: {a-b: c}}, to: {email: a@b.c}} | match.labels: \"a-b\" is not a valid name",
                "{name: a, to: {pagerduty: '${env:KEY}'}} | to.pagerduty: the routing key must have 32 characters",
                "{name: a, to: {slack: 'https://hooks.slack.com/x'}} | to.slack: inline secrets are not allowed",
                "{name: a, to: {alertmanager: 'http://a', labels: {a-b: c}}} | to.labels: \"a-b\" is not a valid name",
                "{name: a, to: {topic: pgbaton.events}} | to.topic: \"pgbaton.events\" is reserved for pgbaton",
                "{name: a, to: {post: 'http://a', text: x, trust-file: none}} | to.trust-file: the file none cannot be read",
            })
    void reportsErrorOnOneLineWithFileAndLocation(String subscription, String expectedError) {
        assertThatThrownBy(() -> read("subscriptions: " + subscription))
                .isInstanceOf(InvalidSubscriptionsException.class)
                .hasMessageContaining(expectedError)
                .hasMessageStartingWith(directory.resolve("subscriptions.yaml") + ": ")
                .hasMessageNotContaining("\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{host: h} | smtp.from: a value is required",
                "{host: h, from: a@b.c, port: 99999} | smtp.port: \"99999\" is not a number from 1 to 65535",
                "{host: h, from: a@b.c, tls: maybe} | smtp.tls: \"maybe\" is not one of required, optional, disabled, implicit",
                "{host: h, from: a@b.c, user: u} | smtp: user and password (or password-file) must be set together",
                "{host: h, from: a@b.c, user: u, password: open} | smtp.password: inline secrets are not allowed",
                "{host: h, from: a@b.c, pasword: x} | smtp: unknown key \"pasword\"",
                "{host: h, from: a@b.c, pasword: x} | did you mean \"password\"?",
            })
    void reportsInvalidSmtpSettings(String smtp, String expectedError) {
        assertThatThrownBy(() -> read("smtp: " + smtp + "\nsubscriptions: []")).hasMessageContaining(expectedError);
    }

    @Test
    void rejectsDuplicateSubscriptionName() {
        assertThatThrownBy(() -> read("""
                        smtp: {host: h, from: a@b.c}
                        subscriptions:
                          - {name: a, to: {email: a@b.c}}
                          - {name: a, to: {email: d@b.c}}
                        """))
                .hasMessageContaining("subscriptions[1].name: \"a\" is already the name of another subscription");
    }

    @Test
    void rejectsDifferentReceiversWithSameName() {
        assertThatThrownBy(() -> read("""
                        subscriptions:
                          - {name: a, to: {webhook: "https://x/1", name: hook, secret: "${env:KEY}"}}
                          - {name: b, to: {webhook: "https://x/2", name: hook, secret: "${env:KEY}"}}
                        """))
                .hasMessageContaining("\"hook\" is already the name of a webhook receiver with a different address");
    }

    @Test
    void reportsInvalidYamlWithLine() {
        assertThatThrownBy(() -> read("subscriptions:\n  - {name: a\n")).hasMessageContaining("line ");
        assertThatThrownBy(() -> read("smtp: {}\nsmtp: {}\n")).hasMessageContaining("line 2");
    }

    @Test
    void reportsInvisibleWhitespace() {
        assertThatThrownBy(() -> read("subscriptions:\n\t- name: one\n")).hasMessageContaining("Do not use \\t(TAB)");
    }

    @Test
    void readsOrdinaryVariants() throws Exception {
        Subscriptions edited = read(
                "x-to: &to {topic: t}\nPage: http://127.0.0.1/a|b\nsubscriptions:\n  - name:\u00A0one\n    TO: *to\n");

        assertThat(edited).isEqualTo(read("page: http://127.0.0.1/a%7Cb\nsubscriptions: {name: one, to: {topic: t}}"));
    }

    @Test
    void reportsLineOfInvalidValue() {
        assertThatThrownBy(() -> read("""
                        # a comment
                        subscriptions:
                          - name: a
                            to: {topic: t}
                          - name: b
                            match:
                              severity: LOUD
                            to: {topic: t}
                        """))
                .hasMessageContaining("yaml: line 7, subscriptions[1].match.severity: \"LOUD\"");
        assertThatThrownBy(() -> read("subscriptions:\n\n  - name: a\n"))
                .hasMessageContaining("line 3, subscriptions[0].to: at least one of");
    }

    @Test
    void reportsLinesOfSubmittedText() throws Exception {
        SubmittedSubscriptions all =
                SubmittedSubscriptions.all("subscriptions:\n- {name: a, to: {topic: t}}\n- name: b.c\n  to: {x: y}\n");
        SubscriptionsFile file = new SubscriptionsFile(
                Files.writeString(directory.resolve("subscriptions.yaml"), "subscriptions: []"), ENVIRONMENT::get);

        assertThatThrownBy(() -> file.read(new ManagedSubscriptions(1, all.subscriptions())))
                .isInstanceOfSatisfying(
                        InvalidSubscriptionsException.class,
                        error -> assertThat(all.withSourceLocation(error))
                                .hasMessageStartingWith("line 4, subscriptions[1].to: unknown key \"x\""));
        assertThatThrownBy(() -> SubmittedSubscriptions.one("- a", "b"))
                .hasMessage("expected a subscription: a mapping such as to: {slack: …}");
        assertThatThrownBy(() -> SubmittedSubscriptions.one("to: {topic: t}", "a/b"))
                .hasMessageContaining("is not a valid name for an API-managed subscription");
    }

    @Test
    void reportsMissingFile() {
        SubscriptionsFile missing = new SubscriptionsFile(directory.resolve("none.yaml"), ENVIRONMENT::get);

        assertThatThrownBy(missing::read).hasMessageContaining("none.yaml: cannot read the file");
    }
}
