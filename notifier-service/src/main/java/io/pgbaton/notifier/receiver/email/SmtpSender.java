package io.pgbaton.notifier.receiver.email;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.receiver.DeliveryTransport;
import io.pgbaton.notifier.receiver.PemTrustStore;
import io.pgbaton.notifier.receiver.SmtpConfig;
import jakarta.mail.Address;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPSenderFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends each email over a new SMTP connection. This costs a handshake but avoids idle connections that break
/// between incidents.
final class SmtpSender {

    private static final Logger LOG = LoggerFactory.getLogger(SmtpSender.class);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    private static final OAuthTokens TOKENS = new OAuthTokens();

    private final Duration timeout;

    SmtpSender(Duration timeout) {
        this.timeout = timeout;
    }

    /// Obtains an access token first if the server requires one.
    AttemptOutcome deliver(Delivery delivery, EmailText text, SmtpConfig smtp, DeliveryTransport transport)
            throws InterruptedException {
        SmtpConfig.Login login = smtp.login().orElse(null);
        if (login == null || login.oauth().isEmpty()) {
            return deliver(delivery, text, smtp);
        }
        try {
            SmtpConfig.Login withToken = new SmtpConfig.Login(
                    login.user(), TOKENS.get(login, login.oauth().get(), transport), login.oauth());
            AttemptOutcome outcome =
                    deliver(delivery, text, new SmtpConfig(smtp.server(), Optional.of(withToken), smtp.from()));
            if (outcome instanceof AttemptOutcome.Failed) {
                TOKENS.discard();
            }
            return outcome;
        } catch (IOException e) {
            return AttemptOutcome.Failed.because("cannot obtain an OAuth2 token: " + oneLine(e.getMessage()));
        }
    }

    AttemptOutcome deliver(Delivery delivery, EmailText text, SmtpConfig smtp) {
        try {
            Session session = Session.getInstance(properties(smtp));
            MimeMessage message = EmailMessage.write(
                    session,
                    delivery,
                    new EmailMessage.Envelope(smtp.from(), delivery.target().name()),
                    text);
            return send(session, message, smtp);
        } catch (MessagingException e) {
            return outcome(e);
        } catch (GeneralSecurityException e) {
            return AttemptOutcome.Failed.because("cannot load smtp.trust-file: " + oneLine(e.getMessage()));
        }
    }

    private static AttemptOutcome send(Session session, MimeMessage message, SmtpConfig smtp)
            throws MessagingException {
        String protocol = smtp.server().tls() == SmtpConfig.Tls.IMPLICIT ? "smtps" : "smtp";
        Address[] to = message.getAllRecipients();
        SMTPTransport transport = (SMTPTransport) session.getTransport(protocol);
        try {
            SmtpConfig.Login login = smtp.login().orElse(null);
            transport.connect(
                    smtp.server().host(),
                    smtp.server().port(),
                    login == null ? null : login.user(),
                    login == null ? null : new String(login.password().bytes(), StandardCharsets.UTF_8));
            transport.sendMessage(message, to);
            return new AttemptOutcome.Delivered(oneLine(transport.getLastServerResponse()));
        } finally {
            closeQuietly(transport);
        }
    }

    /// A server may drop the connection after accepting the message. Treating that as a failure would send a
    /// duplicate.
    private static void closeQuietly(SMTPTransport transport) {
        try {
            transport.close();
        } catch (MessagingException e) {
            LOG.debug("Failed to close the SMTP connection cleanly: {}", oneLine(e.getMessage()));
        }
    }

    private Properties properties(SmtpConfig smtp) throws GeneralSecurityException {
        SmtpConfig.Server server = smtp.server();
        Properties properties = new Properties();
        for (String prefix : new String[] {"mail.smtp.", "mail.smtps."}) {
            properties.put(prefix + "connectiontimeout", millis(CONNECT_TIMEOUT));
            properties.put(prefix + "timeout", millis(timeout));
            properties.put(prefix + "writetimeout", millis(timeout));
            properties.put(prefix + "ssl.checkserveridentity", "true");
            if (smtp.login().flatMap(SmtpConfig.Login::oauth).isPresent()) {
                properties.put(prefix + "auth.mechanisms", "XOAUTH2");
            }
            if (!server.trusted().isEmpty()) {
                properties.put(prefix + "ssl.socketFactory", PemTrustStore.socketFactory(server.trusted()));
            }
        }
        boolean startTls = server.tls() == SmtpConfig.Tls.REQUIRED || server.tls() == SmtpConfig.Tls.OPTIONAL;
        properties.put("mail.smtp.starttls.enable", Boolean.toString(startTls));
        properties.put("mail.smtp.starttls.required", Boolean.toString(server.tls() == SmtpConfig.Tls.REQUIRED));
        return properties;
    }

    private static String millis(Duration duration) {
        return Long.toString(duration.toMillis());
    }

    /// Follows RFC 5321: 5xx replies are permanent, while 4xx replies and I/O errors are temporary. Authentication
    /// failures are retried, because an operator can fix the configuration.
    private static AttemptOutcome outcome(MessagingException failure) {
        if (failure instanceof AuthenticationFailedException) {
            return AttemptOutcome.Failed.because("authentication failed: " + oneLine(failure.getMessage()));
        }
        for (Exception e = failure; e != null; e = next(e)) {
            int code = returnCode(e);
            if (code >= 500) {
                return new AttemptOutcome.Refused(oneLine(e.getMessage()));
            }
            if (code >= 400) {
                return AttemptOutcome.Failed.because(oneLine(e.getMessage()));
            }
        }
        return AttemptOutcome.Failed.because(oneLine(failure.getMessage()));
    }

    /// Angus Mail chains the per-recipient replies behind a generic "Invalid Addresses" exception.
    private static @Nullable Exception next(Exception e) {
        return e instanceof MessagingException messaging ? messaging.getNextException() : null;
    }

    private static int returnCode(Exception e) {
        return switch (e) {
            case SMTPAddressFailedException address -> address.getReturnCode();
            case SMTPSenderFailedException sender -> sender.getReturnCode();
            case SMTPSendFailedException send -> send.getReturnCode();
            default -> -1;
        };
    }

    private static String oneLine(@Nullable String text) {
        return text == null ? "no response" : text.replaceAll("\\s+", " ").strip();
    }
}
