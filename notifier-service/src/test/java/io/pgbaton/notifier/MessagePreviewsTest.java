package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.notifier.config.ManagedSubscriptions;
import io.pgbaton.notifier.config.Subscriptions;
import io.pgbaton.notifier.receiver.ReceiverRegistry;
import io.pgbaton.notifier.receiver.SecretMasker;
import io.pgbaton.notifier.receiver.email.EmailReceiver;
import io.pgbaton.notifier.receiver.integration.Template;
import io.pgbaton.notifier.route.Routing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MessagePreviewsTest {

    private final MessagePreviews previews = new MessagePreviews(
            new Subscriptions(
                    new Routing(List.of()),
                    new ReceiverRegistry(Map.of(), Optional.empty(), Optional.empty()),
                    List.of(),
                    new SecretMasker(),
                    ManagedSubscriptions.NONE,
                    Optional.empty()),
            Events.AT);

    @Test
    void keepsTextThatStartsWithNumber() {
        EmailReceiver mailbox =
                new EmailReceiver("dba@example.com", Optional.empty(), Optional.of(new Template("1 call: ${event}")));

        assertThat(previews.of(mailbox, EventKind.FAILOVER_PROMOTE).body()).isEqualTo("1 call: failover_promote");
    }
}
