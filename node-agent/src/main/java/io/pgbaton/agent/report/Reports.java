package io.pgbaton.agent.report;

import io.pgbaton.contracts.report.Report;

/// Publishes reports without blocking for long. A report that cannot be sent is dropped.
public interface Reports {

    void report(Report report);

    /// Returns true once for the descriptions that were lost, as soon as Kafka acknowledges reports again (rule O9).
    boolean takeLostDescription();
}
