package io.pgbaton.failover.run;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.request.Request;
import java.time.Instant;

/// A record read from Kafka, with the partition of its cluster.
public sealed interface Inbound {

    record ReportIn(int partition, Report report) implements Inbound {}

    /// A heartbeat from before this instance took over `partition`.
    record PositionIn(int partition, Heartbeat heartbeat) implements Inbound {}

    /// `at` is the record's Kafka timestamp.
    record DecisionIn(int partition, Decision decision, Instant at) implements Inbound {}

    record RequestIn(int partition, Request request) implements Inbound {}

    record EventIn(ClusterEvent event) implements Inbound {}
}
