package io.pgbaton.monitor.api;

import io.pgbaton.contracts.json.JsonCodec;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/// A JSON response with an `ETag`, for resources that clients poll. It is serialized and, if large, compressed on
/// the calling thread so that the event loop is not blocked. A matching `If-None-Match` yields 304.
public final class JsonResponse {

    private static final int MIN_GZIP_BYTES = 8 * 1024;
    private static final int TAG_BYTES = 12;

    private final byte[] text;
    private final String etag;
    private byte @Nullable [] gzipped;

    private JsonResponse(byte[] text, String etag) {
        this.text = text;
        this.etag = etag;
    }

    public static JsonResponse of(Object value) {
        byte[] text = JsonCodec.write(value);
        return new JsonResponse(text, '"' + digest(text) + '"');
    }

    /// Creates a response for one status or a list of them. Its weak `ETag` changes only when the [StableStatus]
    /// does.
    public static JsonResponse ofStatus(Object status) {
        byte[] text = JsonCodec.write(status);
        // ISO-8859-1 maps each byte to one character, which avoids decoding UTF-8.
        String stable = StableStatus.of(new String(text, StandardCharsets.ISO_8859_1));
        return new JsonResponse(text, "W/\"" + digest(stable.getBytes(StandardCharsets.ISO_8859_1)) + '"');
    }

    private static String digest(byte[] text) {
        try {
            byte[] whole = MessageDigest.getInstance("SHA-256").digest(text);
            return HexFormat.of().formatHex(whole, 0, TAG_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    public Response to(HttpHeaders requestHeaders) {
        return to(requestHeaders, Optional.empty());
    }

    /// Builds the response. `link` is the `Link` header for the next page, if there is one.
    public Response to(HttpHeaders requestHeaders, Optional<String> link) {
        // A page with unchanged content needs a new ETag once it has a next page.
        String whole = link.isEmpty() ? etag : etag.substring(0, etag.length() - 1) + "-more\"";
        if (matchesEtag(whole, requestHeaders.getHeaderString(HttpHeaders.IF_NONE_MATCH))) {
            return Response.notModified().header(HttpHeaders.ETAG, whole).build();
        }
        boolean compress = text.length >= MIN_GZIP_BYTES
                && acceptsGzip(requestHeaders.getHeaderString(HttpHeaders.ACCEPT_ENCODING));
        Response.ResponseBuilder builder = Response.ok(compress ? gzipped() : text, MediaType.APPLICATION_JSON_TYPE)
                .header(HttpHeaders.ETAG, whole)
                .header(HttpHeaders.VARY, HttpHeaders.ACCEPT_ENCODING);
        if (compress) {
            builder.header(HttpHeaders.CONTENT_ENCODING, "gzip");
        }
        link.ifPresent(next -> builder.header(HttpHeaders.LINK, next));
        return builder.build();
    }

    /// Uses weak comparison, which ignores the `W/` prefix (RFC 9110, section 13.1.2).
    private static boolean matchesEtag(String etag, @Nullable String tags) {
        return tags != null
                && Arrays.stream(tags.split(",", -1))
                        .map(String::strip)
                        .anyMatch(known ->
                                known.equals("*") || withoutWeakPrefix(known).equals(withoutWeakPrefix(etag)));
    }

    private static String withoutWeakPrefix(String etag) {
        return etag.startsWith("W/") ? etag.substring(2) : etag;
    }

    private static boolean acceptsGzip(@Nullable String encodings) {
        return encodings != null
                && Arrays.stream(encodings.split(",", -1))
                        .map(encoding -> encoding.replace(" ", ""))
                        .anyMatch(encoding -> encoding.equals("gzip")
                                || (encoding.startsWith("gzip;q=") && !encoding.matches(".*;q=0(\\.0*)?")));
    }

    private synchronized byte[] gzipped() {
        if (gzipped == null) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length / 4);
            try (GZIPOutputStream gzip = new FastGzip(bytes)) {
                gzip.write(text);
            } catch (IOException e) {
                throw new UncheckedIOException("Failed to compress the response in memory", e);
            }
            gzipped = bytes.toByteArray();
        }
        return gzipped;
    }

    /// Compresses at the fastest level: about a fifth of the time for 20% more bytes.
    private static final class FastGzip extends GZIPOutputStream {

        FastGzip(ByteArrayOutputStream bytes) throws IOException {
            super(bytes, 16 * 1024);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
