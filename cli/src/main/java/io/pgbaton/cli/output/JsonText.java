package io.pgbaton.cli.output;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.pgbaton.contracts.json.JsonCodec;
import java.io.UncheckedIOException;

/// Formats a value as indented JSON, with the same mapping as the services.
public final class JsonText {

    private JsonText() {}

    public static String of(Object value) {
        try {
            return JsonCodec.mapper().writerWithDefaultPrettyPrinter().writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("cannot write " + value.getClass().getSimpleName() + " as JSON", e);
        }
    }
}
