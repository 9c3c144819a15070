package io.pgbaton.notifier.operate;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.config.SharedSubscriptions;
import io.pgbaton.notifier.config.Subscriptions;
import io.pgbaton.notifier.email.Mailbox;
import io.pgbaton.notifier.endpoint.EndpointDirectory;
import io.pgbaton.notifier.endpoint.KnownSecrets;
import io.pgbaton.notifier.route.Routing;
import io.pgbaton.notifier.template.Template;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PreviewsTest {

    private final Previews previews = new Previews(
            new Subscriptions(
                    new Routing(List.of()),
                    new EndpointDirectory(Map.of(), Optional.empty(), Optional.empty()),
                    List.of(),
                    new KnownSecrets(),
                    SharedSubscriptions.NONE),
            Events.AT);

    @Test
    void keepsTextThatStartsWithNumber() {
        Mailbox mailbox =
                new Mailbox("dba@example.com", Optional.empty(), Optional.of(new Template("1 call: ${event}")));

        assertThat(previews.of(mailbox, EventKind.FAILOVER_PROMOTE).body()).isEqualTo("1 call: failover_promote");
    }
}
