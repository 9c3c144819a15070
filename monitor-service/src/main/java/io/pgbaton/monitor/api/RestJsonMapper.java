package io.pgbaton.monitor.api;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.contracts.json.JsonCodec;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/// Provides the JSON mapper for HTTP bodies, so that they match the encoding of the same records in Kafka.
final class RestJsonMapper {

    private RestJsonMapper() {}

    @Produces
    @Singleton
    static ObjectMapper mapper() {
        return JsonCodec.mapper();
    }
}
