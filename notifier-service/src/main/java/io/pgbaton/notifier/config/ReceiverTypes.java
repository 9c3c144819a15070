package io.pgbaton.notifier.config;

import io.pgbaton.notifier.config.section.ReceiverReader;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.receiver.alertmanager.AlertmanagerReader;
import io.pgbaton.notifier.receiver.email.EmailReceiverReader;
import io.pgbaton.notifier.receiver.integration.KafkaTopicReader;
import io.pgbaton.notifier.receiver.integration.LocalCommandReader;
import io.pgbaton.notifier.receiver.integration.OpsgenieReader;
import io.pgbaton.notifier.receiver.integration.PagerDutyReader;
import io.pgbaton.notifier.receiver.integration.SlackReader;
import io.pgbaton.notifier.receiver.integration.TeamsReader;
import io.pgbaton.notifier.receiver.integration.TemplatedPostReader;
import io.pgbaton.notifier.receiver.integration.WebhookReader;
import java.util.List;

/// Lists the supported receiver types. To add a type, implement its reader and register it here.
final class ReceiverTypes {

    private ReceiverTypes() {}

    static List<ReceiverReader> readers(SecretReader secrets) {
        return List.of(
                new EmailReceiverReader(secrets),
                new WebhookReader(secrets),
                new PagerDutyReader(secrets),
                new OpsgenieReader(secrets),
                new AlertmanagerReader(secrets),
                new SlackReader(secrets),
                new TeamsReader(secrets),
                new TemplatedPostReader(secrets),
                new LocalCommandReader(),
                new KafkaTopicReader());
    }

    /// Returns the types allowed in API-managed subscriptions. Commands are excluded because they run on this host.
    static List<ReceiverReader> allowedViaApi(SecretReader secrets) {
        return readers(secrets).stream()
                .filter(reader -> !(reader instanceof LocalCommandReader))
                .toList();
    }

    /// Returns the key that identifies the type of an entry under `to`.
    static String nameOf(ReceiverReader channel) {
        return channel.keys().getFirst().name();
    }
}
