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

/// Writes records as JSON and reads them again. A field this version does not know is ignored; a kind of record it
/// does not know, or something that is no record at all, is told apart and never thrown.
public final class JsonCodec {

    private static final ObjectMapper JSON =
            builder().addModule(new ForeignValues()).build();
    private static final int LONGEST_REASON = 300;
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

    /// What a record on a topic turned out to be.
    public sealed interface Read<T> {}

    public record Known<T>(T value) implements Read<T> {}

    /// A kind of record from a newer version: skip it and count it.
    public record Unknown<T>(String type) implements Read<T> {}

    /// Not a record of ours: skip it, count it and say so once.
    public record Malformed<T>(String why) implements Read<T> {}

    /// A record that stands where it does not belong (rule D1): skip it, count it and say so once.
    public record Misplaced<T>(String why) implements Read<T> {}

    public static byte[] write(Object value) {
        try {
            return JSON.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("cannot write " + value.getClass().getSimpleName() + " as JSON", e);
        }
    }

    /// Never [Misplaced], which [Placement] finds. Texts come out printable ([PrintableText]), times between 1970 and
    /// 9999.
    public static <T> Read<T> read(byte[] json, Class<T> type) {
        if (json == null) {
            return new Malformed<>("no value");
        }
        if (type == Report.class) {
            Optional<Heartbeat> heartbeat = HeartbeatReader.read(json);
            if (heartbeat.isPresent()) {
                return new Known<>(type.cast(heartbeat.get()));
            }
        }
        try {
            T value = JSON.readValue(json, type);
            return value == null ? new Malformed<>("JSON null") : new Known<>(value);
        } catch (InvalidTypeIdException e) {
            String id = e.getTypeId();
            return id == null ? new Malformed<>("no type") : new Unknown<>(shown(id));
        } catch (JsonProcessingException e) {
            return new Malformed<>(shown(e.getOriginalMessage()));
        } catch (IOException | RuntimeException e) {
            // whatever a foreign record does to the reader of it, it is only one that cannot be read
            return new Malformed<>(shown(e.toString()));
        }
    }

    /// Finds out now how `type` is read, which takes a fresh process tenths of a second.
    public static void prepareReading(Class<?> type) {
        var _ = JSON.readerFor(type);
    }

    /// Finds out now how `type` is written.
    public static void prepareWriting(Class<?> type) {
        var _ = JSON.writerFor(type);
    }

    /// For the same form in other places, with texts as they were written.
    public static ObjectMapper mapper() {
        return builder().build();
    }

    /// The first line, which quotes what could not be read, with a class by its last name only.
    private static String shown(String message) {
        String line = CLASS_NAME
                .matcher(message.lines().findFirst().orElse("unreadable"))
                .replaceAll("$1");
        return PrintableText.shortened(PrintableText.of(line), LONGEST_REASON);
    }
}
