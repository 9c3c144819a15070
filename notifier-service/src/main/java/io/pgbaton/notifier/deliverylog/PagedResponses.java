package io.pgbaton.notifier.deliverylog;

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
public final class PagedResponses {

    private static final String BEFORE = "before";

    private PagedResponses() {}

    /// Returns a query parameter, or an empty string if it is absent.
    public static String parameter(UriInfo uri, String name) {
        return PrintableText.of(
                Objects.requireNonNullElse(uri.getQueryParameters().getFirst(name), ""));
    }

    /// Parses the paging parameters. Throws the same exceptions as [PageQuery#of].
    public static PageQuery pageQuery(UriInfo uri, int defaultLimit) {
        String limit = parameter(uri, "limit");
        return PageQuery.of(
                limit.isEmpty() ? Integer.toString(defaultLimit) : limit,
                parameter(uri, BEFORE),
                parameter(uri, "since"));
    }

    public static Response of(ListPage<?> page, UriInfo uri, HttpHeaders headers) {
        byte[] json = JsonCodec.write(page.rows());
        Optional<String> link = page.next().map(next -> link(uri, next));
        // Include the link, so that the tag changes when an unchanged page gains a next page.
        String tag = '"' + StableId.of("", new String(json, StandardCharsets.UTF_8), link.orElse("")) + '"';
        Response.ResponseBuilder response = matchesIfNoneMatch(tag, headers.getHeaderString(HttpHeaders.IF_NONE_MATCH))
                ? Response.notModified()
                : Response.ok(json, MediaType.APPLICATION_JSON_TYPE);
        link.ifPresent(next -> response.header(HttpHeaders.LINK, next));
        return response.header(HttpHeaders.ETAG, tag).build();
    }

    /// Uses weak comparison (RFC 9110, section 13.1.2).
    private static boolean matchesIfNoneMatch(String tag, @Nullable String tags) {
        return tags != null
                && Stream.of(tags.split(",", -1))
                        .map(candidate -> candidate.strip().replaceFirst("^W/", ""))
                        .anyMatch(candidate -> candidate.equals("*") || candidate.equals(tag));
    }

    /// Repeats the request's query with a cursor. The link has no host, because the monitor may have proxied the
    /// request.
    private static String link(UriInfo uri, ListCursor next) {
        StringJoiner query = new StringJoiner("&");
        uri.getQueryParameters().forEach((name, values) -> {
            if (!name.equals(BEFORE)) {
                values.forEach(value -> query.add(encoded(name) + "=" + encoded(value)));
            }
        });
        query.add(BEFORE + "=" + next.text());
        return "</" + uri.getPath().replaceFirst("^/+", "") + "?" + query + ">; rel=\"next\"";
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
