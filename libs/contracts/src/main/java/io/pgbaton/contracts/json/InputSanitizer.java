package io.pgbaton.contracts.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.deser.std.StringDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jsr310.deser.InstantDeserializer;
import io.pgbaton.contracts.text.PrintableText;
import java.io.IOException;
import java.time.Instant;

/// Sanitizes untrusted JSON during deserialization, so that later code never sees terminal control characters or
/// timestamps that overflow calendars, databases or arithmetic.
final class InputSanitizer extends SimpleModule {

    private static final long serialVersionUID = 1;

    private static final Instant MIN_TIME = Instant.EPOCH;
    private static final Instant MAX_TIME = Instant.parse("9999-12-31T23:59:59.999999999Z");

    InputSanitizer() {
        addDeserializer(String.class, new TextDeserializer());
        addKeyDeserializer(String.class, new MapKeyDeserializer());
        addDeserializer(Instant.class, new TimeDeserializer());
    }

    private static final class TextDeserializer extends StdScalarDeserializer<String> {

        private static final long serialVersionUID = 1;

        TextDeserializer() {
            super(String.class);
        }

        @Override
        public String deserialize(JsonParser json, DeserializationContext context) throws IOException {
            return PrintableText.of(StringDeserializer.instance.deserialize(json, context));
        }
    }

    private static final class MapKeyDeserializer extends KeyDeserializer {

        @Override
        public Object deserializeKey(String key, DeserializationContext context) {
            return PrintableText.of(key);
        }
    }

    private static final class TimeDeserializer extends StdScalarDeserializer<Instant> {

        private static final long serialVersionUID = 1;

        TimeDeserializer() {
            super(Instant.class);
        }

        @Override
        public Instant deserialize(JsonParser json, DeserializationContext context) throws IOException {
            Instant time = InstantDeserializer.INSTANT.deserialize(json, context);
            if (time.isBefore(MIN_TIME) || time.isAfter(MAX_TIME)) {
                return context.reportInputMismatch(Instant.class, "%s is not a time between 1970 and 9999", time);
            }
            return time;
        }
    }
}
