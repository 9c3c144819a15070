package io.pgbaton.agent.rejoin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.pgbaton.contracts.request.CloneOptions;
import java.io.IOException;

/// Encodes the clone options in the rebuild marker, so that a restarted agent repeats the clone with the same
/// options.
final class CloneMarker {

    private static final String CLONE = "clone";

    private static final ObjectMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private CloneMarker() {}

    static String format(CloneOptions options) throws IOException {
        return options.areNone() ? CLONE : CLONE + " " + JSON.writeValueAsString(options);
    }

    /// An automatic clone, or one started by an older agent, has no options.
    static CloneOptions parse(String marker) {
        if (!marker.startsWith(CLONE + " ")) {
            return CloneOptions.NONE;
        }
        try {
            return JSON.readValue(marker.substring(CLONE.length() + 1), CloneOptions.class);
        } catch (JsonProcessingException e) {
            return CloneOptions.NONE;
        }
    }
}
