package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.request.Request;

/// An input that changes the service's state for one cluster.
public sealed interface FailoverEvent {

    record ReportRead(Report report) implements FailoverEvent {}

    /// A heartbeat from before this instance took over. Only its WAL position is used.
    record PositionRead(Heartbeat heartbeat) implements FailoverEvent {}

    record RequestRead(Request request) implements FailoverEvent {}

    /// An event refers to this request, so it has been handled, possibly by an earlier service process.
    record RequestAnswered(RequestId request) implements FailoverEvent {}

    /// A record was read from the decision log. The service's own decisions also take effect only at this point.
    record DecisionRead(Decision decision) implements FailoverEvent {}

    /// The service has caught up with the decision log or has stalled briefly. It may have missed heartbeats, so
    /// every lease is treated as renewed now (rule O1).
    record CaughtUp() implements FailoverEvent {}

    record Ticked() implements FailoverEvent {}
}
