package io.pgbaton.monitor.fleet;

import io.pgbaton.contracts.conf.Units;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The unit of a threshold and its notation: `16MB` (powers of 1024, as in PostgreSQL), `5min` or `1000000000`.
@SuppressWarnings("ImmutableEnumChecker") // the map is private and never modified
public enum Quantity {
    BYTES(
            "bytes",
            "16MB",
            List.of(
                    Map.entry("TB", 1L << 40),
                    Map.entry("GB", 1L << 30),
                    Map.entry("MB", 1L << 20),
                    Map.entry("kB", 1L << 10),
                    Map.entry("B", 1L))),
    SECONDS(
            "seconds",
            "30s, 5min, 12h or 2d",
            List.of(Map.entry("d", 86_400L), Map.entry("h", 3_600L), Map.entry("min", 60L), Map.entry("s", 1L))),
    COUNT("count", "1000000000", List.of(Map.entry("", 1L)));

    private final String unit;
    private final String example;
    private final Map<String, Long> units = new LinkedHashMap<>();

    /// `units` must be ordered from largest to smallest.
    Quantity(String unit, String example, List<Map.Entry<String, Long>> units) {
        this.unit = unit;
        this.example = example;
        units.forEach(entry -> this.units.put(entry.getKey(), entry.getValue()));
    }

    /// Returns the base unit used in events.
    public String unit() {
        return unit;
    }

    /// Parses an amount to the base unit. Throws `IllegalArgumentException` with an example if the text is invalid.
    public double parse(String text) {
        Optional<Long> amount = switch (this) {
            case BYTES -> Units.bytes(text);
            case SECONDS -> Units.durationOrSeconds(text).map(Duration::toSeconds);
            case COUNT ->
                Optional.of(text.strip())
                        .filter(digits -> digits.matches("\\d{1,15}"))
                        .map(Long::valueOf);
        };
        return amount.orElseThrow(() -> new IllegalArgumentException(
                "\"" + text.strip() + "\" is not a valid amount: expected a value such as " + example));
    }

    /// Formats an amount for [#parse], in the largest unit that divides it evenly.
    public String written(double amount) {
        long whole = (long) amount;
        return units.entrySet().stream()
                .filter(entry -> whole % entry.getValue() == 0)
                .findFirst()
                .map(entry -> whole / entry.getValue() + entry.getKey())
                .orElseGet(() -> Long.toString(whole));
    }
}
