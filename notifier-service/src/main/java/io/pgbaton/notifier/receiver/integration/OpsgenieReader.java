package io.pgbaton.notifier.receiver.integration;

import io.pgbaton.notifier.config.section.ConfigNode;
import io.pgbaton.notifier.config.section.HttpAddressReader;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.config.section.KeyDefinition;
import io.pgbaton.notifier.config.section.ReceiverReader;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import java.util.List;

/// Parses an `opsgenie` entry under `to`.
public final class OpsgenieReader implements ReceiverReader {

    private static final String KEY = "opsgenie";

    private final SecretReader secrets;

    public OpsgenieReader(SecretReader secrets) {
        this.secrets = secrets;
    }

    @Override
    public List<KeyDefinition> keys() {
        return HttpAddressReader.keysWith(
                KeyDefinition.text(KEY, "reference to the API key of the integration"),
                KeyDefinition.text(
                        "url",
                        "API URL, such as https://api.eu.opsgenie.com, or https://api.atlassian.com/jsm/ops/integration for Jira Service Management"));
    }

    @Override
    public List<NotificationReceiver> read(ConfigNode to) throws InvalidSubscriptionsException {
        return List.of(new Opsgenie(
                to.at("name").optionalText().orElse(KEY),
                new HttpAddressReader(secrets).read(to, to.at("url"), Opsgenie.DEFAULT_URL),
                secrets.secret(to.at(KEY))));
    }
}
