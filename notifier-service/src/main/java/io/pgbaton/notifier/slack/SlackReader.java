package io.pgbaton.notifier.slack;

import io.pgbaton.notifier.config.section.EndpointReader;
import io.pgbaton.notifier.config.section.HttpAddressReader;
import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import io.pgbaton.notifier.config.section.KnownKey;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.config.section.Section;
import io.pgbaton.notifier.endpoint.Endpoint;
import java.util.List;

/// Parses a `slack` entry under `to`.
public final class SlackReader implements EndpointReader {

    private static final String KEY = "slack";
    private static final String SIGNING_SECRET = "signing-secret";

    private final SecretReader secrets;

    public SlackReader(SecretReader secrets) {
        this.secrets = secrets;
    }

    @Override
    public List<KnownKey> keys() {
        return HttpAddressReader.keysWith(
                KnownKey.text(KEY, "reference to the URL of an incoming webhook"),
                KnownKey.texts(
                        SIGNING_SECRET,
                        "references to the signing secret of a Slack app whose interactivity URL is"
                                + " /api/v1/hooks/slack; adds an Acknowledge button to messages"));
    }

    @Override
    public List<Endpoint> read(Section to) throws InvalidSubscriptions {
        // The URL grants write access to the channel, so it must be a secret reference.
        secrets.referenced(to.at(KEY));
        return List.of(new Slack(
                to.at("name").optionalText().orElse(KEY),
                new HttpAddressReader(secrets).read(to, to.at(KEY)),
                secrets.secrets(to.at(SIGNING_SECRET))));
    }
}
