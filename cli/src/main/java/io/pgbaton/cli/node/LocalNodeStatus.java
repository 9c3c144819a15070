package io.pgbaton.cli.node;

import io.pgbaton.cli.daemon.AgentHealthProbe;
import io.pgbaton.cli.output.Amounts;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The state of this host's node according to its agent, which needs neither Kafka nor a service.
record LocalNodeStatus(NodeDescribed described, Heartbeat heartbeat, Lease lease, long busAckAgeMillis) {

    private static final long KAFKA_TIMEOUT_MILLIS = 5_000;

    record Lease(boolean held) {}

    static LocalNodeStatus query(Session session) {
        return AgentHealthProbe.of(session.requiredAgentConf()).report(LocalNodeStatus.class);
    }

    boolean lacksKafka() {
        return busAckAgeMillis > KAFKA_TIMEOUT_MILLIS;
    }

    List<NodeReport.Line> lines() {
        Heartbeat.Server server = heartbeat.server();
        Optional<Heartbeat.Wal> wal = Optional.ofNullable(server.wal());
        List<NodeReport.Line> lines = new ArrayList<>(List.of(
                new NodeReport.Line(
                        "Cluster",
                        heartbeat.cluster() + " (term " + heartbeat.standing().term() + ")"),
                line(
                        "Role",
                        Optional.ofNullable(server.role())
                                .map(role -> role.name().toLowerCase(Locale.ROOT))),
                new NodeReport.Line("Status", server.state().name().toLowerCase(Locale.ROOT)),
                new NodeReport.Line("Lease", lease.held() ? "held" : "none"),
                new NodeReport.Line(
                        "Promised term", heartbeat.standing().promised().toString()),
                line("Timeline", wal.map(Heartbeat.Wal::timeline))));
        if (server.role() == Role.STANDBY) {
            lines.add(line(
                    "WAL receiver", Optional.ofNullable(server.replication()).map(Heartbeat.Replication::receiver)));
            lines.add(line("Last replayed LSN", wal.map(Heartbeat.Wal::replayed)));
        } else {
            lines.add(line("Last written LSN", wal.map(Heartbeat.Wal::written)));
        }
        NodeReport.server(lines, server);
        lines.add(new NodeReport.Line("Source", "the agent on this host"));
        return lines;
    }

    List<String> issues() {
        List<String> issues = new ArrayList<>();
        if (heartbeat.server().state() != ServerState.RUNNING) {
            issues.add("PostgreSQL is not running");
        }
        Optional.ofNullable(described.condition())
                .map(NodeDescribed.Condition::details)
                .ifPresent(issues::add);
        if (lacksKafka()) {
            issues.add("Kafka has acknowledged no heartbeat for " + Amounts.millis(busAckAgeMillis)
                    + ", so automatic failover is unavailable");
        }
        return issues;
    }

    private static NodeReport.Line line(String key, Optional<?> value) {
        return new NodeReport.Line(key, value.map(Object::toString).orElse("n/a"));
    }
}
