package io.pgbaton.agent.http;

import io.pgbaton.agent.peer.PeerRoles;
import io.pgbaton.agent.postgres.MemberAddress;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.vitals.ServerVitals;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds `/patroni` and `/cluster` responses in Patroni's JSON format.
final class PatroniResponses {

    private PatroniResponses() {}

    static Map<String, Object> patroni(AgentNodeStatus status) {
        Heartbeat.Server server = status.heartbeat().server();
        NodeProfile profile = status.described().profile();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("state", state(server));
        json.put("role", role(status));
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
        if (status.heartbeat().servesAs(Role.STANDBY)) {
            json.put("replication_state", replicationState(server));
            if (status.routing().synchronous()) {
                json.put(synchronousRole(status.view()), true);
            }
        }
        vitals(status.described())
                .map(ServerVitals::startedAt)
                .ifPresent(time -> json.put("postmaster_start_time", time));
        addPendingRestart(json, status.described());
        addTags(json, status.routing().tags());
        Optional.ofNullable(status.view())
                .flatMap(view -> view.policy().paused())
                .ifPresent(_ -> json.put("pause", true));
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
        return Map.of("state", state(server), "role", role(status));
    }

    private static String state(Heartbeat.Server server) {
        return server.state().name().toLowerCase(Locale.ROOT);
    }

    private static String role(AgentNodeStatus status) {
        if (status.heartbeat().server().role() == Role.PRIMARY) {
            return "primary";
        }
        return status.routing().standbyLeader() ? "standby_leader" : "replica";
    }

    static String replicationState(Heartbeat.Server server) {
        return server.replication() != null
                        && "streaming".equals(server.replication().receiver())
                ? "streaming"
                : "in archive recovery";
    }

    private static String synchronousRole(@Nullable ClusterView view) {
        return view == null || view.policy().overrides().selectsByPriority() ? "sync_standby" : "quorum_standby";
    }

    private static Optional<ServerVitals> vitals(NodeDescribed described) {
        return Optional.ofNullable(described.readiness()).map(Readiness::vitals);
    }

    private static void addPendingRestart(Map<String, Object> json, NodeDescribed described) {
        vitals(described)
                .filter(vitals -> !vitals.pendingRestart().isEmpty())
                .ifPresent(_ -> json.put("pending_restart", true));
    }

    private static void addTags(Map<String, Object> json, Map<String, String> tags) {
        Map<String, Object> typed = new TreeMap<>();
        tags.forEach((name, value) -> typed.put(name, value.matches("true|false") ? Boolean.valueOf(value) : value));
        if (!typed.isEmpty()) {
            json.put("tags", typed);
        }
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

    static Map<String, Object> cluster(AgentNodeStatus status, Map<NodeId, PeerRoles.Status> peers) {
        ClusterView view =
                status.view() == null ? ClusterView.empty(status.heartbeat().cluster()) : status.view();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("scope", view.cluster());
        json.put(
                "members",
                view.members().stream()
                        .map(member -> member(view, member, peers))
                        .toList());
        view.policy().paused().ifPresent(_ -> json.put("pause", true));
        view.policy().standingOrders().plannedSwitchover().ifPresent(plan -> {
            Map<String, Object> switchover = new LinkedHashMap<>(Map.of("at", plan.at()));
            view.primary().ifPresent(node -> switchover.put("from", view.nameOf(node)));
            Optional.ofNullable(plan.wish().to()).ifPresent(node -> switchover.put("to", view.nameOf(node)));
            json.put("scheduled_switchover", switchover);
        });
        return json;
    }

    private static String memberRole(ClusterView view, NodeId node) {
        if (view.isPrimary(node)) {
            return "leader";
        }
        return view.policy().commitsWaitFor().filter(set -> set.has(node)).isPresent()
                ? synchronousRole(view)
                : "replica";
    }

    private static String memberState(Heartbeat heartbeat) {
        return heartbeat.servesAs(Role.STANDBY)
                        && replicationState(heartbeat.server()).equals("streaming")
                ? "streaming"
                : state(heartbeat.server());
    }

    private static void addPosition(
            Map<String, Object> json, String prefix, Optional<Lsn> position, Optional<Lsn> primary) {
        json.put(prefix + "lsn", position.map(Lsn::toString).orElse("unknown"));
        json.put(
                prefix + "lag",
                position.flatMap(own -> primary.<Object>map(end -> end.bytesAheadOf(own)))
                        .orElse("unknown"));
    }

    private static Map<String, Object> member(
            ClusterView view, ClusterView.Member member, Map<NodeId, PeerRoles.Status> peers) {
        Optional<PeerRoles.Status> peer = Optional.ofNullable(peers.get(member.node()));
        Optional<Heartbeat.Wal> wal =
                peer.map(status -> status.heartbeat().server().wal());
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("name", member.profile().name());
        json.put("role", memberRole(view, member.node()));
        json.put("state", peer.map(status -> memberState(status.heartbeat())).orElse("unknown"));
        wal.ifPresent(positions -> json.put("timeline", positions.timeline()));
        if (!view.isPrimary(member.node())) {
            Optional<Lsn> end = view.primary()
                    .map(peers::get)
                    .map(status -> status.heartbeat().server().wal())
                    .map(Heartbeat.Wal::written);
            Optional<Lsn> received = wal.map(Heartbeat.Wal::received);
            Optional<Lsn> replayed = wal.map(Heartbeat.Wal::replayed);
            addPosition(json, "receive_", received, end);
            addPosition(json, "replay_", replayed, end);
            addPosition(
                    json,
                    "",
                    Stream.concat(received.stream(), replayed.stream()).max(Lsn::compareTo),
                    end);
        }
        peer.ifPresent(status -> addPendingRestart(json, status.described()));
        addTags(json, view.tagsOf(member.node()).values());
        json.put("api_url", member.profile().address().url() + "/patroni");
        MemberAddress.of(member).ifPresent(server -> {
            json.put("host", server.host());
            json.put("port", server.port());
        });
        return json;
    }
}
