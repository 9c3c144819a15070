package io.pgbaton.notifier.teams;

import io.pgbaton.notifier.config.section.EndpointReader;
import io.pgbaton.notifier.config.section.HttpAddressReader;
import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import io.pgbaton.notifier.config.section.KnownKey;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.config.section.Section;
import io.pgbaton.notifier.endpoint.Endpoint;
import java.util.List;

/// Parses a `teams` entry under `to`.
public final class TeamsReader implements EndpointReader {

    private static final String KEY = "teams";

    private final SecretReader secrets;

    public TeamsReader(SecretReader secrets) {
        this.secrets = secrets;
    }

    @Override
    public List<KnownKey> keys() {
        return HttpAddressReader.keysWith(
                KnownKey.text(KEY, "reference to the URL of a workflow that posts adaptive cards"));
    }

    @Override
    public List<Endpoint> read(Section to) throws InvalidSubscriptions {
        // The URL grants write access to the channel, so it must be a secret reference.
        secrets.referenced(to.at(KEY));
        return List.of(new Teams(
                to.at("name").optionalText().orElse(KEY), new HttpAddressReader(secrets).read(to, to.at(KEY))));
    }
}
