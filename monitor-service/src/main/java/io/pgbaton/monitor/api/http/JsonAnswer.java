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

/// JSON that is asked for again and again. It is made, and packed when it is long, on the thread that asks for
/// it, so that no event loop has to; and it has a tag (`ETag`), so that who has it already is told no more than
/// that.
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

    /// Of one status or a list of them: the same to who asks as long as its [StatusEssence] is.
    public static JsonAnswer ofStatus(Object status) {
        byte[] text = JsonCodec.write(status);
        // a letter for each byte: nothing has to be decoded
        String essence = StatusEssence.of(new String(text, StandardCharsets.ISO_8859_1));
        return new JsonAnswer(text, "W/\"" + digest(essence.getBytes(StandardCharsets.ISO_8859_1)) + '"');
    }

    private static String digest(byte[] text) {
        try {
            byte[] whole = MessageDigest.getInstance("SHA-256").digest(text);
            return HexFormat.of().formatHex(whole, 0, TAG_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    public Response to(HttpHeaders asked) {
        return to(asked, Optional.empty());
    }

    /// `link` leads to the next page.
    public Response to(HttpHeaders asked, Optional<String> link) {
        // a page that is as it was, and is not the last one any more, is news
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

    /// Two tags are compared without the sign that says how exact they are (RFC 9110, 13.1.2).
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
                throw new UncheckedIOException("memory takes everything", e);
            }
            packed = bytes.toByteArray();
        }
        return packed;
    }

    /// A fifth of the time for a fifth more bytes.
    private static final class FastGzip extends GZIPOutputStream {

        FastGzip(ByteArrayOutputStream bytes) throws IOException {
            super(bytes, 16 * 1024);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
