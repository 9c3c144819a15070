package io.pgbaton.notifier.receiver.alertmanager;

import io.pgbaton.notifier.config.section.ConfigNode;
import io.pgbaton.notifier.config.section.HttpAddressReader;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.config.section.KeyDefinition;
import io.pgbaton.notifier.config.section.ReceiverReader;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.httpclient.HttpAddress;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Parses an `alertmanager` entry under `to`. Each replica becomes a separate receiver, so that retries for one
/// replica do not affect the others.
public final class AlertmanagerReader implements ReceiverReader {

    private static final String KEY = "alertmanager";
    private static final String SILENCES = "silences";

    private final HttpAddressReader addresses;

    public AlertmanagerReader(SecretReader secrets) {
        this.addresses = new HttpAddressReader(secrets);
    }

    @Override
    public List<KeyDefinition> keys() {
        return HttpAddressReader.keysWith(
                KeyDefinition.texts(KEY, "URLs of all Alertmanager replicas, such as http://alertmanager-1:9093"),
                KeyDefinition.map("labels", "labels added to every alert, such as team: payments"),
                new KeyDefinition(
                        SILENCES,
                        KeyDefinition.ValueType.YES_NO,
                        "whether to synchronize silences with Alertmanager in both directions (default true)"));
    }

    @Override
    public List<NotificationReceiver> read(ConfigNode to) throws InvalidSubscriptionsException {
        Map<String, String> labels = to.at("labels").texts("[a-zA-Z_][a-zA-Z0-9_]*");
        List<ConfigNode> replicas = to.at(KEY).elements();
        List<NotificationReceiver> all = new ArrayList<>();
        for (ConfigNode replica : replicas) {
            HttpAddress address = addresses.read(to, replica);
            String name = HttpAddressReader.name(to, replica, address);
            all.add(new Alertmanager(
                    replicas.size() > 1 && to.at("name").isPresent() ? name + "-" + (all.size() + 1) : name,
                    address,
                    labels,
                    !to.at(SILENCES).isPresent() || to.at(SILENCES).asBoolean()));
        }
        return all;
    }
}
