package io.pgbaton.credentials.record;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.pgbaton.contracts.Topic;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The fields of a record that authorization needs, extracted without deserializing it, because there are tens of
/// thousands of heartbeats per second. Values are verbatim, and empty if absent.
///
/// Each field is read from exactly where consumers read it and may occur only once. Otherwise one value could be
/// authorized and a different one acted on.
///
/// @param type the record type, the type of a request's `wish`, or the event kind
/// @param answers whether the record is an event that refers to an operator request
public record RecordHead(String type, String cluster, String node, boolean answers) {

    private static final JsonFactory JSON = new JsonFactory();
    private static final RecordHead OF_NOTHING = new RecordHead("", "", "", false);

    /// Returns empty if the value is not a JSON object or has duplicate fields. Only views may have a null value.
    public static Optional<RecordHead> read(Topic topic, byte @Nullable [] json) {
        if (json == null) {
            return topic == Topic.VIEWS ? Optional.of(OF_NOTHING) : Optional.empty();
        }
        try (JsonParser parser = JSON.createParser(json)) {
            Draft draft = new Draft(topic);
            boolean whole = parser.nextToken() == JsonToken.START_OBJECT
                    && draft.readsObject(parser, true)
                    && parser.nextToken() == null;
            return whole ? Optional.of(draft.head()) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static final class Draft {

        /// The name of the nested object that holds the type and node, or null if they are at the top level.
        private final @Nullable String inner;
        private final String typeName;
        private boolean innerSeen;
        private @Nullable String type;
        private @Nullable String cluster;
        private @Nullable String node;
        private @Nullable String request;

        Draft(Topic topic) {
            inner = switch (topic) {
                case REQUESTS -> "wish";
                case EVENTS -> "subject";
                case HEARTBEATS, DECISIONS, VIEWS, DEAD_LETTERS -> null;
            };
            typeName = topic == Topic.EVENTS ? "kind" : "type";
        }

        /// Returns false if a relevant field is duplicated or has the wrong type.
        boolean readsObject(JsonParser parser, boolean outer) throws IOException {
            boolean speaks = outer == (inner == null);
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                JsonToken value = parser.nextToken();
                boolean fits = true;
                if (outer && name.equals("cluster")) {
                    fits = cluster == null && isText(value);
                    cluster = parser.getText();
                } else if (outer && name.equals(inner)) {
                    fits = !innerSeen && value == JsonToken.START_OBJECT && readsObject(parser, false);
                    innerSeen = true;
                } else if (speaks && name.equals(typeName)) {
                    fits = type == null && isText(value);
                    type = parser.getText();
                } else if (speaks && name.equals("node")) {
                    fits = node == null && isText(value);
                    node = parser.getText();
                } else if (speaks && !outer && name.equals("request")) {
                    fits = request == null && isText(value);
                    request = parser.getText();
                } else {
                    parser.skipChildren();
                }
                if (!fits) {
                    return false;
                }
            }
            return parser.currentToken() == JsonToken.END_OBJECT;
        }

        private static boolean isText(JsonToken value) {
            return value == JsonToken.VALUE_STRING || value == JsonToken.VALUE_NUMBER_INT;
        }

        RecordHead head() {
            return new RecordHead(said(type), said(cluster), said(node), request != null);
        }

        private static String said(@Nullable String text) {
            return text == null ? "" : text;
        }
    }
}
