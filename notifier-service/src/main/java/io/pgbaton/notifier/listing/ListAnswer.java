package io.pgbaton.notifier.listing;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.notifier.incident.StableId;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds JSON list responses with a `Link` to the next page (RFC 8288) and an `ETag` for conditional requests.
public final class ListAnswer {

    private static final String BEFORE = "before";

    private ListAnswer() {}

    /// Returns a query parameter, or an empty string if it is absent.
    public static String parameter(UriInfo asked, String name) {
        return PrintableText.of(
                Objects.requireNonNullElse(asked.getQueryParameters().getFirst(name), ""));
    }

    /// Parses the paging parameters. Throws the same exceptions as [ListQuestion#of].
    public static ListQuestion question(UriInfo asked, int usual) {
        String limit = parameter(asked, "limit");
        return ListQuestion.of(
                limit.isEmpty() ? Integer.toString(usual) : limit, parameter(asked, BEFORE), parameter(asked, "since"));
    }

    public static Response of(ListPage<?> page, UriInfo asked, HttpHeaders headers) {
        byte[] json = JsonCodec.write(page.rows());
        Optional<String> link = page.next().map(next -> link(asked, next));
        // Include the link, so that the tag changes when an unchanged page gains a next page.
        String tag = '"' + StableId.of("", new String(json, StandardCharsets.UTF_8), link.orElse("")) + '"';
        Response.ResponseBuilder answer = isKnown(tag, headers.getHeaderString(HttpHeaders.IF_NONE_MATCH))
                ? Response.notModified()
                : Response.ok(json, MediaType.APPLICATION_JSON_TYPE);
        link.ifPresent(next -> answer.header(HttpHeaders.LINK, next));
        return answer.header(HttpHeaders.ETAG, tag).build();
    }

    /// Uses weak comparison (RFC 9110, section 13.1.2).
    private static boolean isKnown(String tag, @Nullable String tags) {
        return tags != null
                && Stream.of(tags.split(",", -1))
                        .map(known -> known.strip().replaceFirst("^W/", ""))
                        .anyMatch(known -> known.equals("*") || known.equals(tag));
    }

    /// Repeats the request's query with a cursor. The link has no host, because the monitor may have proxied the
    /// request.
    private static String link(UriInfo asked, ListCursor next) {
        StringJoiner query = new StringJoiner("&");
        asked.getQueryParameters().forEach((name, values) -> {
            if (!name.equals(BEFORE)) {
                values.forEach(value -> query.add(encoded(name) + "=" + encoded(value)));
            }
        });
        query.add(BEFORE + "=" + next.text());
        return "</" + asked.getPath().replaceFirst("^/+", "") + "?" + query + ">; rel=\"next\"";
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
