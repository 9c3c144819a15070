package io.pgbaton.notifier.receiver.integration;

import io.pgbaton.notifier.config.section.ConfigNode;
import io.pgbaton.notifier.config.section.HttpAddressReader;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.config.section.KeyDefinition;
import io.pgbaton.notifier.config.section.ReceiverReader;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import io.pgbaton.notifier.receiver.Secret;
import java.util.List;

/// Parses a `pagerduty` entry under `to`.
public final class PagerDutyReader implements ReceiverReader {

    private static final String KEY = "pagerduty";
    private static final String WEBHOOK_SECRET = "webhook-secret";
    private static final int KEY_LENGTH = 32;

    private final SecretReader secrets;

    public PagerDutyReader(SecretReader secrets) {
        this.secrets = secrets;
    }

    @Override
    public List<KeyDefinition> keys() {
        return HttpAddressReader.keysWith(
                KeyDefinition.text(KEY, "reference to the Events API v2 integration key (routing key)"),
                KeyDefinition.text("url", "API URL for another region, such as https://events.eu.pagerduty.com"),
                KeyDefinition.texts(
                        WEBHOOK_SECRET,
                        "references to the secret of a v3 webhook subscription that points to /api/v1/hooks/pagerduty;"
                                + " acknowledging in PagerDuty then acknowledges the incident in pgbaton"));
    }

    @Override
    public List<NotificationReceiver> read(ConfigNode to) throws InvalidSubscriptionsException {
        Secret key = secrets.secret(to.at(KEY));
        if (key.text().length() != KEY_LENGTH) {
            throw to.at(KEY).invalid("the routing key must have " + KEY_LENGTH + " characters");
        }
        return List.of(new PagerDuty(
                to.at("name").optionalText().orElse(KEY),
                new HttpAddressReader(secrets).read(to, to.at("url"), PagerDuty.DEFAULT_URL),
                key,
                secrets.secrets(to.at(WEBHOOK_SECRET))));
    }
}
