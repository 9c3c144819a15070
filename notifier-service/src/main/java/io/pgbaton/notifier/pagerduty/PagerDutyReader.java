package io.pgbaton.notifier.pagerduty;

import io.pgbaton.notifier.config.section.EndpointReader;
import io.pgbaton.notifier.config.section.HttpAddressReader;
import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import io.pgbaton.notifier.config.section.KnownKey;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.config.section.Section;
import io.pgbaton.notifier.endpoint.Endpoint;
import io.pgbaton.notifier.endpoint.Secret;
import java.util.List;

/// Parses a `pagerduty` entry under `to`.
public final class PagerDutyReader implements EndpointReader {

    private static final String KEY = "pagerduty";
    private static final String WEBHOOK_SECRET = "webhook-secret";
    private static final int KEY_LENGTH = 32;

    private final SecretReader secrets;

    public PagerDutyReader(SecretReader secrets) {
        this.secrets = secrets;
    }

    @Override
    public List<KnownKey> keys() {
        return HttpAddressReader.keysWith(
                KnownKey.text(KEY, "reference to the Events API v2 integration key (routing key)"),
                KnownKey.text("url", "API URL for another region, such as https://events.eu.pagerduty.com"),
                KnownKey.texts(
                        WEBHOOK_SECRET,
                        "references to the secret of a v3 webhook subscription that points to /api/v1/hooks/pagerduty;"
                                + " acknowledging in PagerDuty then acknowledges the incident in pgbaton"));
    }

    @Override
    public List<Endpoint> read(Section to) throws InvalidSubscriptions {
        Secret key = secrets.secret(to.at(KEY));
        if (key.text().length() != KEY_LENGTH) {
            throw to.at(KEY).wrong("the routing key must have " + KEY_LENGTH + " characters");
        }
        return List.of(new PagerDuty(
                to.at("name").optionalText().orElse(KEY),
                new HttpAddressReader(secrets).read(to, to.at("url"), PagerDuty.USUAL_SERVER),
                key,
                secrets.secrets(to.at(WEBHOOK_SECRET))));
    }
}
