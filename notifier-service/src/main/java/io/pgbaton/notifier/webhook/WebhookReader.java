package io.pgbaton.notifier.webhook;

import io.pgbaton.notifier.config.section.EndpointReader;
import io.pgbaton.notifier.config.section.HttpAddressReader;
import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import io.pgbaton.notifier.config.section.KnownKey;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.config.section.Section;
import io.pgbaton.notifier.endpoint.Endpoint;
import io.pgbaton.notifier.post.HttpAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Parses a `webhook` entry under `to`.
public final class WebhookReader implements EndpointReader {

    private static final String FORMATS =
            Arrays.stream(Payload.values()).map(Payload::word).collect(Collectors.joining(", "));

    private final SecretReader secrets;
    private final HttpAddressReader addresses;

    public WebhookReader(SecretReader secrets) {
        this.secrets = secrets;
        this.addresses = new HttpAddressReader(secrets);
    }

    @Override
    public List<KnownKey> keys() {
        return HttpAddressReader.keysWith(
                KnownKey.text("webhook", "URL to post events to"),
                KnownKey.texts("secret", "references to signing keys (whsec_… or whsk_…); list several to rotate them"),
                KnownKey.texts("secret-file", "file with one or more signing keys, one per line"),
                KnownKey.text("format", "payload format: " + FORMATS + " (default " + Payload.STRUCTURED.word() + ")"),
                new KnownKey(
                        "per-second", KnownKey.Form.NUMBER, "maximum deliveries per second (default: unlimited)"));
    }

    @Override
    public List<Endpoint> read(Section to) throws InvalidSubscriptions {
        Section key = to.at("webhook");
        HttpAddress address = addresses.read(to, key);
        return List.of(new Webhook(
                HttpAddressReader.name(to, key, address),
                address,
                payload(to.at("format")),
                signingKeys(to),
                to.at("per-second").number(0, 1, 100_000)));
    }

    private static Payload payload(Section format) throws InvalidSubscriptions {
        Optional<String> word = format.optionalText();
        if (word.isEmpty()) {
            return Payload.STRUCTURED;
        }
        return Arrays.stream(Payload.values())
                .filter(payload -> payload.word().equals(word.get()))
                .findFirst()
                .orElseThrow(() -> format.wrong("\"" + word.get() + "\" is not one of " + FORMATS));
    }

    private List<SigningKey> signingKeys(Section to) throws InvalidSubscriptions {
        List<SigningKey> keys = new ArrayList<>();
        for (Section reference : to.at("secret").each()) {
            keys.add(key(reference, secrets.referenced(reference)));
        }
        for (Section file : to.at("secret-file").each()) {
            for (String line : secrets.lines(file)) {
                keys.add(key(file, line));
            }
        }
        if (keys.isEmpty()) {
            throw to.wrong("a webhook requires a signing secret: set secret: ${env:NAME} or secret-file");
        }
        return keys;
    }

    private static SigningKey key(Section section, String text) throws InvalidSubscriptions {
        return SigningKey.parse(text)
                .orElseThrow(() -> section.wrong("the secret must be whsec_ followed by 24 to 64 bytes in base64, or"
                        + " whsk_ followed by a 32-byte or 64-byte Ed25519 key"));
    }
}
