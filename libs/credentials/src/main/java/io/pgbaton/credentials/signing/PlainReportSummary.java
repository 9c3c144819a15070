package io.pgbaton.credentials.signing;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Summarizes a report that starts with its type, cluster and node, as agents write it. The rest is not parsed:
/// without escapes, a text search proves that it does not repeat these fields.
final class PlainReportSummary {

    private static final String TYPE = "{\"type\":\"";
    private static final String CLUSTER = "\",\"cluster\":\"";
    private static final String NODE = "\",\"node\":";

    /// Replaces every byte above 127, which could be part of an overlong encoding of a field name.
    private static final char NOT_ASCII = 0xFFFD;

    private PlainReportSummary() {}

    /// Returns empty if the report must be parsed.
    static Optional<RecordSummary> read(byte[] json) {
        String text = new String(json, StandardCharsets.US_ASCII);
        int typeEnd = text.indexOf('"', TYPE.length());
        int clusterEnd = text.indexOf('"', typeEnd + CLUSTER.length());
        if (!text.startsWith(TYPE) || !text.startsWith(CLUSTER, typeEnd) || !text.startsWith(NODE, clusterEnd)) {
            return Optional.empty();
        }
        int nodeStart = clusterEnd + NODE.length();
        int rest = nodeStart;
        while (rest < json.length && json[rest] >= '0' && json[rest] <= '9') {
            rest++;
        }
        // a search is much faster without the opening quote, which is the most frequent character
        boolean plain = rest > nodeStart
                && text.startsWith(",", rest)
                && text.indexOf('\\') < 0
                && text.indexOf(NOT_ASCII) < 0
                && text.indexOf("type\"", rest) < 0
                && text.indexOf("cluster\"", rest) < 0
                && text.indexOf("node\"", rest) < 0;
        return plain
                ? Optional.of(new RecordSummary(
                        text.substring(TYPE.length(), typeEnd),
                        text.substring(typeEnd + CLUSTER.length(), clusterEnd),
                        text.substring(nodeStart, rest),
                        false))
                : Optional.empty();
    }
}
