package io.pgbaton.service;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The response format of `/metrics`. The default is the Prometheus text format, which every scraper supports.
/// OpenMetrics is used only if the client prefers it, according to the `q` values in the `Accept` header (RFC
/// 9110).
public enum MetricsFormat {
    PLAIN("text/plain"),
    OPEN_METRICS("application/openmetrics-text");

    private final String mediaType;

    MetricsFormat(String mediaType) {
        this.mediaType = mediaType;
    }

    /// Returns the `Accept` value that makes Quarkus's exporter use this format. The exporter returns OpenMetrics
    /// for `*/*`, but rejects the OpenMetrics media type unless its version and charset match exactly.
    public String accept() {
        return this == OPEN_METRICS ? "*/*" : mediaType;
    }

    public static MetricsFormat of(@Nullable String accept) {
        double openMetrics = quality(accept, OPEN_METRICS);
        return openMetrics > 0 && openMetrics > quality(accept, PLAIN) ? OPEN_METRICS : PLAIN;
    }

    /// Wildcards count for neither format.
    private static double quality(@Nullable String accept, MetricsFormat format) {
        double best = 0;
        for (String range : accept == null ? new String[0] : accept.split(",", -1)) {
            String[] parts = range.toLowerCase(Locale.ROOT).split(";", -1);
            if (parts[0].strip().equals(format.mediaType)) {
                best = Math.max(best, quality(parts));
            }
        }
        return best;
    }

    private static double quality(String... parts) {
        for (String part : parts) {
            String parameter = part.replace(" ", "");
            if (parameter.matches("q=[01](\\.\\d{1,3})?")) {
                return Double.parseDouble(parameter.substring("q=".length()));
            }
        }
        return 1;
    }
}
