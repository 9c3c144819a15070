package io.pgbaton.notifier.receiver.email;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.incident.Notice;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.nio.charset.StandardCharsets;
import java.util.Date;

/// The MIME message for a delivery. It does not depend on the time or number of the attempt, so retries are
/// identical.
final class EmailMessage extends MimeMessage {

    private static final String UTF_8 = StandardCharsets.UTF_8.name();
    private static final String DOMAIN = "@pgbaton>";

    private EmailMessage(Session session) {
        super(session);
    }

    record Envelope(String from, String to) {}

    static EmailMessage write(Session session, Delivery delivery, Envelope envelope, EmailText text)
            throws MessagingException {
        ClusterEvent event = delivery.event();
        EmailMessage message = new EmailMessage(session);
        message.setFrom(new InternetAddress(envelope.from()));
        message.setRecipient(Message.RecipientType.TO, new InternetAddress(envelope.to()));
        message.setSubject(text.subject(), UTF_8);
        message.setSentDate(Date.from(event.at()));
        message.setContent(alternatives(text));
        message.setHeader("Message-ID", "<" + delivery.id() + DOMAIN);
        // Suppresses automatic replies and mail loops (RFC 3834).
        message.setHeader("Auto-Submitted", "auto-generated");
        message.setHeader("X-Pgbaton-Event", event.id());
        message.setThreadHeaders(delivery.notice());
        message.saveChanges();
        return message;
    }

    /// Makes all emails of an incident reply to the same synthetic message, so that clients show them as one
    /// thread. Without an incident, emails are threaded by cluster and term.
    private void setThreadHeaders(Notice notice) throws MessagingException {
        ClusterEvent event = notice.event();
        boolean hasTerm = event.subject().term().isAbove(Term.NONE);
        if (notice.incident().isEmpty() && !hasTerm) {
            return;
        }
        String name = notice.incident().isEmpty()
                ? event.cluster() + "." + event.subject().term()
                : notice.incident();
        String incident = "<incident." + name + DOMAIN;
        setHeader("In-Reply-To", incident);
        setHeader("References", incident);
    }

    private static MimeMultipart alternatives(EmailText text) throws MessagingException {
        MimeBodyPart plain = new MimeBodyPart();
        plain.setText(text.plain(), UTF_8);
        MimeBodyPart html = new MimeBodyPart();
        html.setText(text.html(), UTF_8, "html");
        return new MimeMultipart("alternative", plain, html);
    }

    /// Keeps the delivery ID as the Message-ID. The library would otherwise generate a new one for each attempt.
    @Override
    protected void updateMessageID() {}
}
