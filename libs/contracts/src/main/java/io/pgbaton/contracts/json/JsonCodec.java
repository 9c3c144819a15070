package io.pgbaton.contracts.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.text.PrintableText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.regex.Pattern;

/// Serializes and deserializes records as JSON. Unknown fields are ignored. Unknown record types and malformed
/// input are returned as results, never thrown.
public final class JsonCodec {

    private static final ObjectMapper JSON =
            builder().addModule(new InputSanitizer()).build();
    private static final int MAX_ERROR_LENGTH = 300;
    private static final Pattern CLASS_NAME = Pattern.compile("`(?:[a-z]\\w*\\.)+(?:\\w+\\$)*(\\w+)`");

    private JsonCodec() {}

    private static JsonMapper.Builder builder() {
        return JsonMapper.builder()
                .addModule(new JavaTimeModule())
                .annotationIntrospector(new RequiredUnlessNullable())
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
                .defaultPropertyInclusion(
                        JsonInclude.Value.construct(JsonInclude.Include.NON_ABSENT, JsonInclude.Include.NON_ABSENT));
    }

    /// The result of reading a record.
    public sealed interface Read<T> {}

    public record Known<T>(T value) implements Read<T> {}

    /// A record type from a newer version. Consumers skip and count it.
    public record Unknown<T>(String type) implements Read<T> {}

    /// Input that is not a valid record. Consumers skip it, count it and log it once.
    public record Malformed<T>(String why) implements Read<T> {}

    /// A record with the wrong key or partition (rule D1). Consumers skip it, count it and log it once.
    public record Misplaced<T>(String why) implements Read<T> {}

    public static byte[] write(Object value) {
        try {
            return JSON.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("cannot write " + value.getClass().getSimpleName() + " as JSON", e);
        }
    }

    /// Reads a record. Strings are made printable ([PrintableText]) and times must be between 1970 and 9999. Never
    /// returns [Misplaced]; [Placement] checks that.
    public static <T> Read<T> read(byte[] json, Class<T> type) {
        if (json == null) {
            return new Malformed<>("no value");
        }

        Optional<Heartbeat> routine = type == Report.class ? RoutineHeartbeatParser.parse(json) : Optional.empty();
        if (routine.isPresent()) {
            return new Known<>(type.cast(routine.get()));
        }
        try {
            T value = JSON.readValue(json, type);
            return value == null ? new Malformed<>("JSON null") : new Known<>(value);
        } catch (InvalidTypeIdException e) {
            String id = e.getTypeId();
            return id == null ? new Malformed<>("no type") : new Unknown<>(summarize(id));
        } catch (JsonProcessingException e) {
            return new Malformed<>(summarize(e.getOriginalMessage()));
        } catch (IOException | RuntimeException e) {
            // any exception caused by untrusted input means only that the record is malformed
            return new Malformed<>(summarize(e.toString()));
        }
    }

    /// Builds the deserializer for `type` in advance. This takes several hundred milliseconds in a new process.
    public static void prepareReading(Class<?> type) {
        var _ = JSON.readerFor(type);
    }

    /// Builds the serializer for `type` in advance.
    public static void prepareWriting(Class<?> type) {
        var _ = JSON.writerFor(type);
    }

    /// Returns a mapper for the same JSON format that does not sanitize input.
    public static ObjectMapper mapper() {
        return builder().build();
    }

    /// Returns the first line of a parser error, with class names reduced to their simple names.
    private static String summarize(String message) {
        String line = CLASS_NAME
                .matcher(message.lines().findFirst().orElse("unreadable"))
                .replaceAll("$1");
        return PrintableText.shortened(PrintableText.of(line), MAX_ERROR_LENGTH);
    }
}
