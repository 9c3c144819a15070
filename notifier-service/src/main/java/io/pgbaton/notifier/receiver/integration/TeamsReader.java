package io.pgbaton.notifier.receiver.integration;

import io.pgbaton.notifier.config.section.ConfigNode;
import io.pgbaton.notifier.config.section.HttpAddressReader;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.config.section.KeyDefinition;
import io.pgbaton.notifier.config.section.ReceiverReader;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import java.util.List;

/// Parses a `teams` entry under `to`.
public final class TeamsReader implements ReceiverReader {

    private static final String KEY = "teams";

    private final SecretReader secrets;

    public TeamsReader(SecretReader secrets) {
        this.secrets = secrets;
    }

    @Override
    public List<KeyDefinition> keys() {
        return HttpAddressReader.keysWith(
                KeyDefinition.text(KEY, "reference to the URL of a workflow that posts adaptive cards"));
    }

    @Override
    public List<NotificationReceiver> read(ConfigNode to) throws InvalidSubscriptionsException {
        // The URL grants write access to the channel, so it must be a secret reference.
        secrets.referenced(to.at(KEY));
        return List.of(new Teams(
                to.at("name").optionalText().orElse(KEY), new HttpAddressReader(secrets).read(to, to.at(KEY))));
    }
}
