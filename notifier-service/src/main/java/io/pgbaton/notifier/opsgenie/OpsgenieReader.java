package io.pgbaton.notifier.opsgenie;

import io.pgbaton.notifier.config.section.EndpointReader;
import io.pgbaton.notifier.config.section.HttpAddressReader;
import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import io.pgbaton.notifier.config.section.KnownKey;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.config.section.Section;
import io.pgbaton.notifier.endpoint.Endpoint;
import java.util.List;

/// Parses an `opsgenie` entry under `to`.
public final class OpsgenieReader implements EndpointReader {

    private static final String KEY = "opsgenie";

    private final SecretReader secrets;

    public OpsgenieReader(SecretReader secrets) {
        this.secrets = secrets;
    }

    @Override
    public List<KnownKey> keys() {
        return HttpAddressReader.keysWith(
                KnownKey.text(KEY, "reference to the API key of the integration"),
                KnownKey.text("url", "API URL for another region, such as https://api.eu.opsgenie.com"));
    }

    @Override
    public List<Endpoint> read(Section to) throws InvalidSubscriptions {
        return List.of(new Opsgenie(
                to.at("name").optionalText().orElse(KEY),
                new HttpAddressReader(secrets).read(to, to.at("url"), Opsgenie.USUAL_SERVER),
                secrets.secret(to.at(KEY))));
    }
}
