package io.pgbaton.notifier.receiver.email;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.ReceivingMailbox;
import io.pgbaton.notifier.config.Subscriptions;
import io.pgbaton.notifier.config.SubscriptionsFile;
import io.pgbaton.notifier.contract.ContractServer;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.httpclient.HttpSender;
import io.pgbaton.notifier.receiver.DeliveryTransport;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.subethamail.smtp.AuthenticationHandler;
import org.subethamail.smtp.AuthenticationHandlerFactory;
import org.subethamail.smtp.MessageContext;
import org.subethamail.smtp.RejectException;

class SmtpOAuthTest {

    private final List<String> logins = new CopyOnWriteArrayList<>();

    /// Offers the mechanisms of Microsoft 365, and rejects the first token.
    private final class Xoauth2 implements AuthenticationHandlerFactory, AuthenticationHandler {

        @Override
        public List<String> getAuthenticationMechanisms() {
            return List.of("LOGIN", "XOAUTH2");
        }

        @Override
        public AuthenticationHandler create() {
            return this;
        }

        @Override
        public Optional<String> auth(String command, MessageContext context) throws RejectException {
            logins.add(new String(
                    Base64.getDecoder().decode(command.replace("AUTH XOAUTH2 ", "")), StandardCharsets.UTF_8));
            if (logins.getLast().contains("token-1")) {
                throw new RejectException(535, "5.7.3 Authentication unsuccessful");
            }
            return Optional.empty();
        }

        @Override
        public Object getIdentity() {
            return "pgbaton";
        }
    }

    @Test
    void replacesRejectedTokenAndReusesValidOne(@TempDir Path directory) throws Exception {
        AtomicInteger issued = new AtomicInteger();
        try (ContractServer provider = new ContractServer(_ -> new ContractServer.Reply(
                        200, "{\"expires_in\":3599,\"access_token\":\"token-" + issued.incrementAndGet() + "\"}"));
                ReceivingMailbox mailbox =
                        new ReceivingMailbox(server -> server.authenticationHandlerFactory(new Xoauth2()));
                HttpSender http = new HttpSender(Duration.ofMinutes(1), Clock.systemUTC())) {
            Path file = Files.writeString(directory.resolve("subscriptions.yaml"), """
        smtp:
          {host: 127.0.0.1, port: "%d", tls: disabled, from: p@example.com, user: p@example.com,
           oauth2: {token-url: "%s", client-id: app, client-secret: "${env:KEY}", allow-private: yes}}
        subscriptions: {name: all, to: {email: dba@example.com}}
        """.formatted(
                            mailbox.port(), provider.address("/token").url()));
            Subscriptions subscriptions = new SubscriptionsFile(file, Map.of("KEY", "a&b")::get).read();
            DeliveryTransport transport = DeliveryTransport.of(
                    Duration.ofMinutes(1),
                    Clock.systemUTC(),
                    new DeliveryTransport.Clients(http, (_, _) -> new AttemptOutcome.Refused("unused")));
            Delivery delivery = Events.delivery(Events.failover("orders"), "all", ReceiverId.mail("dba@example.com"));

            for (String result : List.of("failed", "delivered", "delivered")) {
                assertThat(subscriptions.deliver(delivery, transport).label()).isEqualTo(result);
            }
            assertThat(logins.getLast()).isEqualTo("user=p@example.com\1auth=Bearer token-2\1\1");
            assertThat(provider.last().body())
                    .isEqualTo(
                            "grant_type=client_credentials&client_id=app&client_secret=a%26b&scope=https%3A%2F%2Foutlook.office365.com%2F.default");
        }
    }
}
