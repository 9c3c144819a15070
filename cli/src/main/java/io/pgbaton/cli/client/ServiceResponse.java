package io.pgbaton.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.text.PrintableText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An HTTP response from a service, with the requested URL for error messages.
final class ServiceResponse {

    private static final Pattern NEXT = Pattern.compile("<(/[^>]*)>\\s*;\\s*rel=\"?next\"?");

    private final int status;
    private final byte[] body;
    private final String from;
    private final @Nullable String links;

    /// `from` is the requested URL, and `links` is the `Link` header.
    ServiceResponse(int status, byte[] body, String from, @Nullable String links) {
        this.status = status;
        this.body = body;
        this.from = from;
        this.links = links;
    }

    /// Returns the path of the next page, if any.
    Optional<String> nextPage() {
        return Optional.ofNullable(links)
                .map(NEXT::matcher)
                .filter(Matcher::find)
                .map(next -> next.group(1));
    }

    String from() {
        return from;
    }

    int status() {
        return status;
    }

    boolean isSuccess() {
        return status / 100 == 2;
    }

    /// Whether the service or a proxy returned a 5xx status, in which case another address may work.
    boolean isServerError() {
        return status >= 500;
    }

    /// Returns this response if it is successful, and otherwise fails with the service's error message.
    ServiceResponse orThrow() {
        if (!isSuccess()) {
            throw CommandFailed.badConfig(error());
        }
        return this;
    }

    <T> T as(Class<T> type) {
        JsonCodec.Read<T> read = JsonCodec.read(body, type);
        if (read instanceof JsonCodec.Known<T>(T value)) {
            return value;
        }
        throw new CommandFailed(
                ExitCode.CONNECTION,
                from + " returned " + describeMismatch(read, type)
                        + ": check that the address belongs to a pgbaton service of the same version");
    }

    /// Parses a list element by element.
    <T> PartialList<T> each(Class<T> type) {
        List<T> all = new ArrayList<>();
        List<PartialList.Unreadable> unreadable = new ArrayList<>();
        for (JsonNode element : as(JsonNode[].class)) {
            JsonCodec.Read<T> read = JsonCodec.read(JsonCodec.write(element), type);
            if (read instanceof JsonCodec.Known<T>(T value)) {
                all.add(value);
            } else {
                String cluster = PrintableText.of(element.path("cluster").asText("?"));
                unreadable.add(new PartialList.Unreadable(cluster, "unreadable, " + describeMismatch(read, type)));
            }
        }
        return new PartialList<>(all, unreadable);
    }

    private static <T> String describeMismatch(JsonCodec.Read<T> read, Class<T> type) {
        String invalid = "an invalid " + type.getSimpleName();
        return switch (read) {
            case JsonCodec.Known<T> _ -> "a " + type.getSimpleName();
            case JsonCodec.Unknown<T>(String kind) -> "a " + kind + " from another version of pgbaton";
            case JsonCodec.Malformed<T>(String why) -> invalid + " (" + why + ")";
            case JsonCodec.Misplaced<T>(String why) -> invalid + " (" + why + ")";
        };
    }

    /// Returns the message in `{"error": "..."}`, or else the HTTP status.
    String error() {
        if (JsonCodec.read(body, JsonNode.class) instanceof JsonCodec.Known<JsonNode>(JsonNode json)
                && json.path("error").isTextual()) {
            return PrintableText.of(json.path("error").asText());
        }
        return "HTTP status " + status;
    }
}
