package io.pgbaton.agent.report;

import io.pgbaton.contracts.report.Report;

/// Publishes reports without blocking for long. A report that cannot be sent is superseded by the next one.
public interface Reports {

    void report(Report report);
}
