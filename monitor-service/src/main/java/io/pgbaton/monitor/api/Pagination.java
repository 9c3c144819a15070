package io.pgbaton.monitor.api;

import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.UriInfo;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.StringJoiner;

/// Cursor-based pagination with the `Link` header (RFC 8288). The link repeats the request with a new cursor.
public final class Pagination {

    private Pagination() {}

    /// Returns a header value such as `</api/v1/clusters?limit=100&after=orders>; rel="next"`.
    public static String link(UriInfo uri, String parameter, String cursor) {
        StringJoiner query = new StringJoiner("&");
        MultivaluedMap<String, String> parameters = uri.getQueryParameters();
        parameters.forEach((name, values) -> {
            if (!name.equals(parameter)) {
                values.forEach(value -> query.add(encoded(name) + "=" + encoded(value)));
            }
        });
        query.add(parameter + "=" + encoded(cursor));
        return "</" + uri.getPath().replaceFirst("^/+", "") + "?" + query + ">; rel=\"next\"";
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /// Drops the extra row that callers fetch to detect whether there is a next page.
    public static <T> List<T> page(List<T> found, int limit) {
        return found.size() > limit ? found.subList(0, limit) : found;
    }
}
