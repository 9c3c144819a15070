package io.pgbaton.notifier.config;

import io.pgbaton.notifier.config.section.ConfigNode;
import io.pgbaton.notifier.config.section.HttpAddressReader;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.config.section.KeyDefinition;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.httpclient.HttpAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The `heartbeat` section: where and how often the notifier reports that it is working.
public record HeartbeatConfig(HttpAddress address, Duration interval) {

    static final List<KeyDefinition> KEYS = HttpAddressReader.keysWith(
            KeyDefinition.text("url", "URL to post to while the notifier is ready"),
            KeyDefinition.text("interval", "time between requests (default 1m)"));

    static Optional<HeartbeatConfig> read(ConfigNode section, SecretReader secrets)
            throws InvalidSubscriptionsException {
        if (!section.isPresent()) {
            return Optional.empty();
        }
        section.allowOnly(KEYS);
        ConfigNode interval = section.at("interval");
        return Optional.of(new HeartbeatConfig(
                new HttpAddressReader(secrets).read(section, section.at("url")),
                interval.isPresent() ? SubscriptionReader.duration(interval) : Duration.ofMinutes(1)));
    }
}
