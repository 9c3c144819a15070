package io.pgbaton.monitor.api.http;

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
public final class JsonAnswer {

    private static final int WORTH_PACKING = 8 * 1024;
    private static final int TAG_BYTES = 12;

    private final byte[] text;
    private final String tag;
    private byte @Nullable [] packed;

    private JsonAnswer(byte[] text, String tag) {
        this.text = text;
        this.tag = tag;
    }

    public static JsonAnswer of(Object value) {
        byte[] text = JsonCodec.write(value);
        return new JsonAnswer(text, '"' + digest(text) + '"');
    }

    /// Creates a response for one status or a list of them. Its weak `ETag` changes only when the [StatusEssence]
    /// does.
    public static JsonAnswer ofStatus(Object status) {
        byte[] text = JsonCodec.write(status);
        // ISO-8859-1 maps each byte to one character, which avoids decoding UTF-8.
        String essence = StatusEssence.of(new String(text, StandardCharsets.ISO_8859_1));
        return new JsonAnswer(text, "W/\"" + digest(essence.getBytes(StandardCharsets.ISO_8859_1)) + '"');
    }

    private static String digest(byte[] text) {
        try {
            byte[] whole = MessageDigest.getInstance("SHA-256").digest(text);
            return HexFormat.of().formatHex(whole, 0, TAG_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    public Response to(HttpHeaders asked) {
        return to(asked, Optional.empty());
    }

    /// Builds the response. `link` is the `Link` header for the next page, if there is one.
    public Response to(HttpHeaders asked, Optional<String> link) {
        // A page with unchanged content needs a new ETag once it has a next page.
        String whole = link.isEmpty() ? tag : tag.substring(0, tag.length() - 1) + "-more\"";
        if (isKnown(whole, asked.getHeaderString(HttpHeaders.IF_NONE_MATCH))) {
            return Response.notModified().header(HttpHeaders.ETAG, whole).build();
        }
        boolean packs = text.length >= WORTH_PACKING && takesGzip(asked.getHeaderString(HttpHeaders.ACCEPT_ENCODING));
        Response.ResponseBuilder answer = Response.ok(packs ? packed() : text, MediaType.APPLICATION_JSON_TYPE)
                .header(HttpHeaders.ETAG, whole)
                .header(HttpHeaders.VARY, HttpHeaders.ACCEPT_ENCODING);
        if (packs) {
            answer.header(HttpHeaders.CONTENT_ENCODING, "gzip");
        }
        link.ifPresent(next -> answer.header(HttpHeaders.LINK, next));
        return answer.build();
    }

    /// Uses weak comparison, which ignores the `W/` prefix (RFC 9110, section 13.1.2).
    private static boolean isKnown(String tag, @Nullable String tags) {
        return tags != null
                && Arrays.stream(tags.split(",", -1))
                        .map(String::strip)
                        .anyMatch(known -> known.equals("*") || bare(known).equals(bare(tag)));
    }

    private static String bare(String tag) {
        return tag.startsWith("W/") ? tag.substring(2) : tag;
    }

    private static boolean takesGzip(@Nullable String encodings) {
        return encodings != null
                && Arrays.stream(encodings.split(",", -1))
                        .map(encoding -> encoding.replace(" ", ""))
                        .anyMatch(encoding -> encoding.equals("gzip")
                                || (encoding.startsWith("gzip;q=") && !encoding.matches(".*;q=0(\\.0*)?")));
    }

    private synchronized byte[] packed() {
        if (packed == null) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length / 4);
            try (GZIPOutputStream gzip = new FastGzip(bytes)) {
                gzip.write(text);
            } catch (IOException e) {
                throw new UncheckedIOException("Failed to compress the response in memory", e);
            }
            packed = bytes.toByteArray();
        }
        return packed;
    }

    /// Compresses at the fastest level: about a fifth of the time for 20% more bytes.
    private static final class FastGzip extends GZIPOutputStream {

        FastGzip(ByteArrayOutputStream bytes) throws IOException {
            super(bytes, 16 * 1024);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
