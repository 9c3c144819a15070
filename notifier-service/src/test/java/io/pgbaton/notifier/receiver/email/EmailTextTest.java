package io.pgbaton.notifier.receiver.email;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.delivery.ReceiverId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EmailTextTest {

    private static EmailText mail(ClusterEvent event) {
        return EmailText.of(Events.delivery(event, "on-call", ReceiverId.mail("dba@example.com")), Optional.empty());
    }

    @Test
    void subjectHasClusterEventAndTerm() {
        assertThat(mail(Events.of(EventKind.FAILOVER_PROMOTE, "orders", "n2 is primary"))
                        .subject())
                .isEqualTo("[orders] FAILOVER: n2 is primary (node 2, term 5)");
        assertThat(mail(Events.of(EventKind.STANDBY_FOLLOW, "orders", "n3 streams from n2"))
                        .subject())
                .isEqualTo("[orders] standby follow: n3 streams from n2 (node 2, term 5)");
    }

    @Test
    void replacesDetailsThatDoNotFit() {
        String subject = mail(Events.of(EventKind.FAILOVER_PROMOTE, "orders", "n2 is primary ".repeat(30)))
                .subject();

        assertThat(subject)
                .isEqualTo("[orders] FAILOVER: a failover completed and a new primary was promoted (node 2, term 5)");
    }

    @Test
    void preventsHeaderAndHtmlInjection() {
        EmailText mail = mail(Events.of(EventKind.SERVER_DOWN, "orders", "x\r\nBcc: y@z <script>alert(1)</script>"));

        assertThat(mail.subject()).doesNotContain("\n", "\r");
        assertThat(mail.html()).doesNotContain("<script>");
    }

    @Test
    void plainTextContainsAllFacts() {
        ClusterEvent event = Events.failover("orders");

        assertThat(mail(event).plain())
                .contains(
                        "n2 is primary, n1 was lost",
                        "Mon 23 Nov 2026 04:05:06.789 UTC",
                        "failover_promote",
                        "lsn         0/5000060",
                        event.id(),
                        "on-call");
    }

    @ParameterizedTest
    @EnumSource(EventKind.class)
    void rendersEveryEventTypeWithoutDetails(EventKind kind) {
        EmailText mail = mail(Events.of(kind, "orders", ""));

        assertThat(mail.subject()).startsWith("[orders] ").endsWith("(node 2, term 5)");
        assertThat(mail.plain()).isNotBlank();
    }

    @Test
    void rendersUnknownEventType() {
        assertThat(mail(Events.ofKind("moon_eclipsed", Severity.ERROR, "orders"))
                        .subject())
                .isEqualTo("[orders] MOON ECLIPSED: something new");
    }

    /// Writes sample emails for manual review.
    @Test
    void writesSampleEmails() throws IOException {
        Path directory = Files.createDirectories(Path.of("target", "mails"));
        EmailText mail = mail(Events.failover("orders"));

        Files.writeString(directory.resolve("failover.txt"), mail.subject() + "\n\n" + mail.plain());
        Files.writeString(directory.resolve("failover.html"), mail.html());

        assertThat(directory.resolve("failover.html")).isNotEmptyFile();
    }
}
