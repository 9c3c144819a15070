package io.pgbaton.notifier.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.contracts.json.JsonCodec;
import java.io.UncheckedIOException;
import java.util.Optional;

/// Serializes the API-managed subscriptions for the table and the local copy, preserving line breaks in templates.
final class ManagedSubscriptionsJson {

    private static final ObjectMapper JSON = JsonCodec.mapper();

    private ManagedSubscriptionsJson() {}

    static String write(ManagedSubscriptions subscriptions) {
        try {
            return JSON.writeValueAsString(subscriptions);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("Failed to serialize the subscriptions", e);
        }
    }

    /// Returns empty if the JSON is invalid.
    static Optional<ManagedSubscriptions> read(String json) {
        try {
            return Optional.ofNullable(JSON.readValue(json, ManagedSubscriptions.class));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }
}
