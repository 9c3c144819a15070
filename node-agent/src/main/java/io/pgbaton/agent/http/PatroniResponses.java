package io.pgbaton.agent.http;

import io.pgbaton.agent.postgres.MemberAddress;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Role;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Builds `/patroni` and `/cluster` responses in Patroni's JSON format.
final class PatroniResponses {

    private PatroniResponses() {}

    static Map<String, Object> patroni(AgentNodeStatus status) {
        Heartbeat.Server server = status.heartbeat().server();
        NodeProfile profile = status.described().profile();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("state", state(server));
        json.put("role", role(server));
        if (profile.software().postgres() != null) {
            json.put("server_version", profile.software().postgres());
        }
        if (server.wal() != null) {
            json.put("timeline", server.wal().timeline());
            json.put("xlog", xlog(server.wal()));
        }
        if (server.replication() != null && !server.replication().attached().isEmpty()) {
            json.put(
                    "replication",
                    server.replication().attached().stream()
                            .map(PatroniResponses::attached)
                            .toList());
        }
        if (server.systemId() != null) {
            json.put("database_system_identifier", server.systemId());
        }
        json.put(
                "patroni",
                Map.of(
                        "version", profile.software().agent(),
                        "scope", status.heartbeat().cluster(),
                        "name", profile.name()));
        return json;
    }

    /// Returns the fields that unauthenticated callers may see.
    static Map<String, Object> brief(AgentNodeStatus status) {
        Heartbeat.Server server = status.heartbeat().server();
        return Map.of("state", state(server), "role", role(server));
    }

    private static String state(Heartbeat.Server server) {
        return server.state().name().toLowerCase(Locale.ROOT);
    }

    private static String role(Heartbeat.Server server) {
        return server.role() == Role.PRIMARY ? "primary" : "replica";
    }

    private static Map<String, Object> xlog(Heartbeat.Wal wal) {
        Map<String, Object> xlog = new LinkedHashMap<>();
        if (wal.written() != null) {
            xlog.put("location", wal.written().bytes());
        }
        if (wal.received() != null) {
            xlog.put("received_location", wal.received().bytes());
        }
        if (wal.replayed() != null) {
            xlog.put("replayed_location", wal.replayed().bytes());
        }
        return xlog;
    }

    private static Map<String, String> attached(String nameAndState) {
        int colon = nameAndState.lastIndexOf(':');
        return Map.of("application_name", nameAndState.substring(0, colon), "state", nameAndState.substring(colon + 1));
    }

    static Map<String, Object> cluster(AgentNodeStatus status) {
        ClusterView view = status.view();
        List<Map<String, Object>> members = view == null
                ? List.of()
                : view.members().stream().map(member -> member(view, member)).toList();
        return Map.of("scope", status.heartbeat().cluster(), "members", members);
    }

    private static Map<String, Object> member(ClusterView view, ClusterView.Member member) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("name", member.profile().name());
        json.put("role", view.isPrimary(member.node()) ? "leader" : "replica");
        json.put("api_url", member.profile().address().url() + "/patroni");
        MemberAddress.of(member).ifPresent(server -> {
            json.put("host", server.host());
            json.put("port", server.port());
        });
        return json;
    }
}
