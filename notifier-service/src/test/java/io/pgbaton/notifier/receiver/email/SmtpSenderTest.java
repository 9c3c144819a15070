package io.pgbaton.notifier.receiver.email;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Severity;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.ReceivingMailbox;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.receiver.Secret;
import io.pgbaton.notifier.receiver.SmtpConfig;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.subethamail.smtp.auth.EasyAuthenticationHandlerFactory;
import org.subethamail.smtp.auth.LoginFailedException;

class SmtpSenderTest {

    private static final String PASSWORD = "changeit";

    private final SmtpSender sender = new SmtpSender(Duration.ofSeconds(10));
    private final Delivery delivery =
            Events.delivery(Events.failover("orders"), "on-call", ReceiverId.mail("dba@example.com"));

    /// Shared, so that the key is generated once.
    @TempDir
    @SuppressWarnings("NullAway.Init")
    private static Path directory;

    private AttemptOutcome send(int port, SmtpConfig.Tls tls, String trusted, Optional<SmtpConfig.Login> login) {
        SmtpConfig smtp = new SmtpConfig(
                new SmtpConfig.Server("localhost", port, tls, trusted), login, "pgbaton <p@example.com>");
        return sender.deliver(delivery, EmailText.of(delivery, Optional.empty()), smtp);
    }

    private static Optional<SmtpConfig.Login> login(String password) {
        return Optional.of(new SmtpConfig.Login("pgbaton", new Secret(password.getBytes(StandardCharsets.UTF_8))));
    }

    @Test
    void sendsMultipartEmailWithDeliveryIdAndThreadHeaders() throws Exception {
        try (ReceivingMailbox mailbox = new ReceivingMailbox()) {
            assertThat(send(mailbox.port(), SmtpConfig.Tls.DISABLED, "", Optional.empty()))
                    .isInstanceOf(AttemptOutcome.Delivered.class);

            MimeMessage mail = mailbox.messages().getFirst();
            assertThat(ReceivingMailbox.header(mail, "Message-ID")).isEqualTo("<" + delivery.id() + "@pgbaton>");
            assertThat(ReceivingMailbox.header(mail, "References")).isEqualTo("<incident.orders.5@pgbaton>");
            assertThat(ReceivingMailbox.header(mail, "Auto-Submitted")).isEqualTo("auto-generated");
            assertThat(mail.getSubject()).startsWith("[orders] FAILOVER: n2 is primary");
            MimeMultipart parts = (MimeMultipart) mail.getContent();
            assertThat(parts.getContentType()).startsWith("multipart/alternative");
            assertThat(parts.getBodyPart(0).getContentType()).startsWith("text/plain");
            assertThat(parts.getBodyPart(1).getContentType()).startsWith("text/html");
        }
    }

    @Test
    void succeedsIfServerDisconnectsAfterAcceptingMessage() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> acceptAndDisconnect(server));

            assertThat(send(server.getLocalPort(), SmtpConfig.Tls.DISABLED, "", Optional.empty()))
                    .isEqualTo(new AttemptOutcome.Delivered("250 accepted"));
        }
    }

    private static void acceptAndDisconnect(ServerSocket server) {
        try (Socket client = server.accept();
                BufferedReader in =
                        new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))) {
            // Reset the connection instead of replying to QUIT.
            client.setSoLinger(true, 0);
            String reply = "220 hello";
            boolean mail = false;
            while (true) {
                if (!reply.isEmpty()) {
                    client.getOutputStream().write((reply + "\r\n").getBytes(StandardCharsets.UTF_8));
                }
                String line = in.readLine();
                if (line == null || (!mail && line.startsWith("QUIT"))) {
                    return;
                }
                boolean ends = mail && line.equals(".");
                reply = mail && !ends ? "" : line.equals("DATA") ? "354 continue" : "250 accepted";
                mail = line.equals("DATA") || (mail && !ends);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void usesSameMessageIdForEveryAttempt() {
        try (ReceivingMailbox mailbox = new ReceivingMailbox()) {
            send(mailbox.port(), SmtpConfig.Tls.DISABLED, "", Optional.empty());
            send(mailbox.port(), SmtpConfig.Tls.OPTIONAL, "", Optional.empty());

            assertThat(mailbox.ids()).hasSize(2).containsOnly("<" + delivery.id() + "@pgbaton>");
        }
    }

    @Test
    void sendsWithStartTlsAndAuthentication() throws Exception {
        try (ReceivingMailbox mailbox = secured()) {
            assertThat(send(mailbox.port(), SmtpConfig.Tls.REQUIRED, certificate(), login("right")))
                    .isInstanceOf(AttemptOutcome.Delivered.class);
            assertThat(mailbox.messages()).hasSize(1);
        }
    }

    @Test
    void failsWithUntrustedCertificate() throws Exception {
        try (ReceivingMailbox mailbox = secured()) {
            assertThat(send(mailbox.port(), SmtpConfig.Tls.REQUIRED, "", login("right")))
                    .isInstanceOf(AttemptOutcome.Failed.class);
            assertThat(mailbox.messages()).isEmpty();
        }
    }

    @Test
    void retriesWrongPasswordWithoutExposingIt() throws Exception {
        try (ReceivingMailbox mailbox = secured()) {
            AttemptOutcome outcome =
                    send(mailbox.port(), SmtpConfig.Tls.REQUIRED, certificate(), login("wrong-password"));

            assertThat(outcome).isInstanceOf(AttemptOutcome.Failed.class);
            assertThat(outcome.reply()).contains("authentication failed").doesNotContain("wrong-password");
        }
    }

    @Test
    void failsIfRequiredStartTlsIsUnavailable() {
        try (ReceivingMailbox mailbox = new ReceivingMailbox()) {
            assertThat(send(mailbox.port(), SmtpConfig.Tls.REQUIRED, "", Optional.empty()))
                    .isInstanceOf(AttemptOutcome.Failed.class);
            assertThat(mailbox.messages()).isEmpty();
        }
    }

    @Test
    void retriesTemporaryButNotPermanentRejection() {
        try (ReceivingMailbox mailbox = new ReceivingMailbox()) {
            mailbox.rejectNext(1, 451);
            assertThat(send(mailbox.port(), SmtpConfig.Tls.DISABLED, "", Optional.empty()))
                    .isInstanceOfSatisfying(
                            AttemptOutcome.Failed.class,
                            failed -> assertThat(failed.reply()).contains("451", "not now"));
            mailbox.rejectNext(1, 550);
            assertThat(send(mailbox.port(), SmtpConfig.Tls.DISABLED, "", Optional.empty()))
                    .isInstanceOfSatisfying(
                            AttemptOutcome.Refused.class,
                            refused -> assertThat(refused.reply()).contains("550"));
        }
    }

    @Test
    void retriesWhenServerIsDown() {
        ReceivingMailbox stopped = new ReceivingMailbox();
        stopped.close();

        assertThat(send(stopped.port(), SmtpConfig.Tls.DISABLED, "", Optional.empty()))
                .isInstanceOf(AttemptOutcome.Failed.class);
    }

    @Test
    void omitsThreadHeadersWithoutIncidentOrTerm() {
        try (ReceivingMailbox mailbox = new ReceivingMailbox()) {
            ClusterEvent event = Events.ofKind("x", Severity.INFO, "orders");
            SmtpConfig smtp = new SmtpConfig(
                    new SmtpConfig.Server("localhost", mailbox.port(), SmtpConfig.Tls.DISABLED, ""),
                    Optional.empty(),
                    "p@x.yz");
            Delivery other = Events.delivery(event, "s", ReceiverId.mail("a@b.c"));
            sender.deliver(other, EmailText.of(other, Optional.empty()), smtp);

            assertThat(ReceivingMailbox.header(mailbox.messages().getFirst(), "References"))
                    .isEmpty();
        }
    }

    private ReceivingMailbox secured() throws Exception {
        SSLContext tls = serverContext();
        return new ReceivingMailbox(builder -> builder.enableTLS()
                .requireTLS()
                .startTlsSocketFactory(tls)
                .requireAuth()
                .authenticationHandlerFactory(new EasyAuthenticationHandlerFactory((user, password, _) -> {
                    if (!user.equals("pgbaton") || !password.equals("right")) {
                        throw new LoginFailedException();
                    }
                })));
    }

    private Path keyStore() throws IOException, InterruptedException {
        Path store = directory.resolve("server.p12");
        if (!Files.exists(store)) {
            Process keytool = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "keytool")
                                    .toString(),
                            "-genkeypair",
                            "-alias",
                            "smtp",
                            "-keyalg",
                            "EC",
                            "-dname",
                            "CN=localhost",
                            "-ext",
                            "SAN=dns:localhost,ip:127.0.0.1",
                            "-validity",
                            "2",
                            "-storetype",
                            "PKCS12",
                            "-keystore",
                            store.toString(),
                            "-storepass",
                            PASSWORD)
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("keytool.log").toFile())
                    .start();
            assertThat(keytool.waitFor(60, TimeUnit.SECONDS)).isTrue();
        }
        return store;
    }

    private KeyStore loaded() throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(keyStore())) {
            store.load(in, PASSWORD.toCharArray());
        }
        return store;
    }

    private SSLContext serverContext() throws Exception {
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(loaded(), PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    private String certificate() throws Exception {
        byte[] der = loaded().getCertificate("smtp").getEncoded();
        return "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(der)
                + "\n-----END CERTIFICATE-----\n";
    }
}
