package io.pgbaton.notifier.receiver.integration;

import io.pgbaton.notifier.config.section.ConfigNode;
import io.pgbaton.notifier.config.section.HttpAddressReader;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.config.section.KeyDefinition;
import io.pgbaton.notifier.config.section.ReceiverReader;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import java.util.List;

/// Parses a `slack` entry under `to`.
public final class SlackReader implements ReceiverReader {

    private static final String KEY = "slack";
    private static final String SIGNING_SECRET = "signing-secret";

    private final SecretReader secrets;

    public SlackReader(SecretReader secrets) {
        this.secrets = secrets;
    }

    @Override
    public List<KeyDefinition> keys() {
        return HttpAddressReader.keysWith(
                KeyDefinition.text(KEY, "reference to the URL of an incoming webhook"),
                KeyDefinition.texts(
                        SIGNING_SECRET,
                        "references to the signing secret of a Slack app whose interactivity URL is"
                                + " /api/v1/hooks/slack; adds an Acknowledge button to messages"));
    }

    @Override
    public List<NotificationReceiver> read(ConfigNode to) throws InvalidSubscriptionsException {
        // The URL grants write access to the channel, so it must be a secret reference.
        secrets.referenced(to.at(KEY));
        return List.of(new Slack(
                to.at("name").optionalText().orElse(KEY),
                new HttpAddressReader(secrets).read(to, to.at(KEY)),
                secrets.secrets(to.at(SIGNING_SECRET))));
    }
}
