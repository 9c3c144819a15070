package io.pgbaton.fleet.load;

/// Receives the results of a run.
public interface LoadReport {

    void add(String what, double value, String unit);
}
