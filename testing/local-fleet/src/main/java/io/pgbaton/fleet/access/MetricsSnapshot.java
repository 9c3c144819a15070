package io.pgbaton.fleet.access;

/// The samples that a service returned from `/metrics`.
public record MetricsSnapshot(String text) {

    /// Adds the samples whose name and labels start with `prefix`.
    public double sum(String prefix) {
        return text.lines()
                .filter(line -> line.startsWith(prefix))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }
}
