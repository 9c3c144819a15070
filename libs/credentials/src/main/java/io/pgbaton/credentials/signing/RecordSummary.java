package io.pgbaton.credentials.signing;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.pgbaton.contracts.Topic;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The fields of a record that authorization needs, extracted without deserializing it. Values are verbatim,
/// and empty if absent.
///
/// Each field is read from exactly where consumers read it and may occur only once. Otherwise one value could be
/// authorized and a different one acted on.
///
/// @param type the record type, the type of a request's `wish`, or the event kind
/// @param answers whether the record is an event that refers to an operator request
public record RecordSummary(String type, String cluster, String node, boolean answers) {

    private static final JsonFactory JSON = new JsonFactory();
    private static final RecordSummary TOMBSTONE = new RecordSummary("", "", "", false);

    /// Returns empty if the fields cannot be read or are duplicated. Only views may have a null value.
    public static Optional<RecordSummary> read(Topic topic, byte @Nullable [] json) {
        if (json == null) {
            return topic == Topic.VIEWS ? Optional.of(TOMBSTONE) : Optional.empty();
        }
        Optional<RecordSummary> plain = topic == Topic.HEARTBEATS ? PlainReportSummary.read(json) : Optional.empty();
        return plain.isPresent() ? plain : parse(topic, json);
    }

    static Optional<RecordSummary> parse(Topic topic, byte[] json) {
        try (JsonParser parser = JSON.createParser(json)) {
            Builder draft = new Builder(topic);
            boolean valid = parser.nextToken() == JsonToken.START_OBJECT
                    && draft.readObject(parser, true)
                    && parser.nextToken() == null;
            return valid ? Optional.of(draft.head()) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static final class Builder {

        /// The name of the nested object that holds the type and node, or null if they are at the top level.
        private final @Nullable String inner;
        private final String typeName;
        private boolean innerSeen;
        private @Nullable String type;
        private @Nullable String cluster;
        private @Nullable String node;
        private @Nullable String request;

        Builder(Topic topic) {
            inner = switch (topic) {
                case REQUESTS -> "wish";
                case EVENTS -> "subject";
                case HEARTBEATS, DECISIONS, VIEWS, DEAD_LETTERS -> null;
            };
            typeName = topic == Topic.EVENTS ? "kind" : "type";
        }

        /// Returns false if a relevant field is duplicated or has the wrong type.
        boolean readObject(JsonParser parser, boolean outer) throws IOException {
            boolean describesRecord = outer == (inner == null);
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                JsonToken value = parser.nextToken();
                boolean accepted = true;
                if (outer && name.equals("cluster")) {
                    accepted = cluster == null && isText(value);
                    cluster = parser.getText();
                } else if (outer && name.equals(inner)) {
                    accepted = !innerSeen && value == JsonToken.START_OBJECT && readObject(parser, false);
                    innerSeen = true;
                } else if (describesRecord && name.equals(typeName)) {
                    accepted = type == null && isText(value);
                    type = parser.getText();
                } else if (describesRecord && name.equals("node")) {
                    accepted = node == null && isText(value);
                    node = parser.getText();
                } else if (describesRecord && !outer && name.equals("request")) {
                    accepted = request == null && isText(value);
                    request = parser.getText();
                } else {
                    parser.skipChildren();
                }
                if (!accepted) {
                    return false;
                }
            }
            return parser.currentToken() == JsonToken.END_OBJECT;
        }

        private static boolean isText(JsonToken value) {
            return value == JsonToken.VALUE_STRING || value == JsonToken.VALUE_NUMBER_INT;
        }

        RecordSummary head() {
            return new RecordSummary(orEmpty(type), orEmpty(cluster), orEmpty(node), request != null);
        }

        private static String orEmpty(@Nullable String text) {
            return text == null ? "" : text;
        }
    }
}
