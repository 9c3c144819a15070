package io.pgbaton.notifier.alertmanager;

import io.pgbaton.notifier.config.section.EndpointReader;
import io.pgbaton.notifier.config.section.HttpAddressReader;
import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import io.pgbaton.notifier.config.section.KnownKey;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.config.section.Section;
import io.pgbaton.notifier.endpoint.Endpoint;
import io.pgbaton.notifier.post.HttpAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Parses an `alertmanager` entry under `to`. Each replica becomes a separate receiver, so that retries for one
/// replica do not affect the others.
public final class AlertmanagerReader implements EndpointReader {

    private static final String KEY = "alertmanager";
    private static final String SILENCES = "silences";

    private final HttpAddressReader addresses;

    public AlertmanagerReader(SecretReader secrets) {
        this.addresses = new HttpAddressReader(secrets);
    }

    @Override
    public List<KnownKey> keys() {
        return HttpAddressReader.keysWith(
                KnownKey.texts(KEY, "URLs of all Alertmanager replicas, such as http://alertmanager-1:9093"),
                KnownKey.map("labels", "labels added to every alert, such as team: payments"),
                new KnownKey(
                        SILENCES,
                        KnownKey.Form.YES_NO,
                        "whether to synchronize silences with Alertmanager in both directions (default true)"));
    }

    @Override
    public List<Endpoint> read(Section to) throws InvalidSubscriptions {
        Map<String, String> labels = to.at("labels").texts("[a-zA-Z_][a-zA-Z0-9_]*");
        List<Section> replicas = to.at(KEY).each();
        List<Endpoint> all = new ArrayList<>();
        for (Section replica : replicas) {
            HttpAddress address = addresses.read(to, replica);
            String name = HttpAddressReader.name(to, replica, address);
            all.add(new Alertmanager(
                    replicas.size() > 1 && to.at("name").isThere() ? name + "-" + (all.size() + 1) : name,
                    address,
                    labels,
                    !to.at(SILENCES).isThere() || to.at(SILENCES).yesOrNo()));
        }
        return all;
    }
}
