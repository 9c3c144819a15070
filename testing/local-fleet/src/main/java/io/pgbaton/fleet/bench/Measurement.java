package io.pgbaton.fleet.bench;

/// One benchmark result. `aim` describes the target value, and is empty if there is none.
public record Measurement(String what, double value, String unit, String aim) {}
