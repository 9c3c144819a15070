package io.pgbaton.notifier.receiver.integration;

import io.pgbaton.notifier.config.section.ConfigNode;
import io.pgbaton.notifier.config.section.HttpAddressReader;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.config.section.KeyDefinition;
import io.pgbaton.notifier.config.section.ReceiverReader;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.httpclient.HttpAddress;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Parses a `webhook` entry under `to`.
public final class WebhookReader implements ReceiverReader {

    private static final String FORMATS = Arrays.stream(WebhookFormat.values())
            .map(WebhookFormat::configValue)
            .collect(Collectors.joining(", "));

    private final SecretReader secrets;
    private final HttpAddressReader addresses;

    public WebhookReader(SecretReader secrets) {
        this.secrets = secrets;
        this.addresses = new HttpAddressReader(secrets);
    }

    @Override
    public List<KeyDefinition> keys() {
        return HttpAddressReader.keysWith(
                KeyDefinition.text("webhook", "URL to post events to"),
                KeyDefinition.texts(
                        "secret", "references to signing keys (whsec_… or whsk_…); list several to rotate them"),
                KeyDefinition.texts("secret-file", "file with one or more signing keys, one per line"),
                KeyDefinition.text(
                        "format",
                        "payload format: " + FORMATS + " (default " + WebhookFormat.STRUCTURED.configValue() + ")"),
                new KeyDefinition(
                        "per-second",
                        KeyDefinition.ValueType.NUMBER,
                        "maximum deliveries per second (default: unlimited)"));
    }

    @Override
    public List<NotificationReceiver> read(ConfigNode to) throws InvalidSubscriptionsException {
        ConfigNode key = to.at("webhook");
        HttpAddress address = addresses.read(to, key);
        return List.of(new Webhook(
                HttpAddressReader.name(to, key, address),
                address,
                payload(to.at("format")),
                signingKeys(to),
                to.at("per-second").number(0, 1, 100_000)));
    }

    private static WebhookFormat payload(ConfigNode format) throws InvalidSubscriptionsException {
        Optional<String> word = format.optionalText();
        if (word.isEmpty()) {
            return WebhookFormat.STRUCTURED;
        }
        return Arrays.stream(WebhookFormat.values())
                .filter(payload -> payload.configValue().equalsIgnoreCase(word.get()))
                .findFirst()
                .orElseThrow(() -> format.invalid("\"" + word.get() + "\" is not one of " + FORMATS));
    }

    private List<SigningKey> signingKeys(ConfigNode to) throws InvalidSubscriptionsException {
        List<SigningKey> keys = new ArrayList<>();
        for (ConfigNode reference : to.at("secret").elements()) {
            keys.add(key(reference, secrets.referenced(reference)));
        }
        for (ConfigNode file : to.at("secret-file").elements()) {
            for (String line : secrets.lines(file)) {
                keys.add(key(file, line));
            }
        }
        if (keys.isEmpty()) {
            throw to.invalid("a webhook requires a signing secret: set secret: ${env:NAME} or secret-file");
        }
        return keys;
    }

    private static SigningKey key(ConfigNode section, String text) throws InvalidSubscriptionsException {
        return SigningKey.parse(text)
                .orElseThrow(() -> section.invalid("the secret must be whsec_ followed by 24 to 64 bytes in base64, or"
                        + " whsk_ followed by a 32-byte or 64-byte Ed25519 key"));
    }
}
