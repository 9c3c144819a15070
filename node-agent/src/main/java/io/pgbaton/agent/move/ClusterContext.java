package io.pgbaton.agent.move;

import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.peer.PeerHttp;
import io.pgbaton.agent.report.Events;
import io.pgbaton.agent.report.HeartbeatPublisher;
import io.pgbaton.agent.report.Reports;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.agent.state.DurableNodeState;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.contracts.decision.ClusterView;

/// The cluster-related dependencies of a move: decisions, lease state, publishers and the client for other agents.
public record ClusterContext(
        DecisionLogState decisions,
        LeaseState leases,
        HeartbeatPublisher heartbeats,
        Reports reports,
        Events events,
        PeerHttp peers) {

    public DecisionLog log() {
        return decisions.log();
    }

    public ClusterView view() {
        return decisions.log().view();
    }

    public DurableNodeState durable() {
        return leases.durable();
    }
}
