package io.pgbaton.monitor.history.table;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A row of `repmgr.nodes`, derived from the view and the latest heartbeats.
public record NodeRow(
        ClusterId cluster, NodeId node, @Nullable NodeId upstream, Registered registered, NodeProfile profile) {

    /// `type` uses repmgr's names. `active` is true while the agent reports that its server is running.
    record Registered(String type, boolean active) {}

    private static final Pattern USER = Pattern.compile("(?:^|\\s)user\\s*=\\s*'?([^\\s']+)");

    public static List<NodeRow> of(ClusterSnapshot now) {
        return now.view().members().stream().map(member -> of(now, member)).toList();
    }

    private static NodeRow of(ClusterSnapshot now, ClusterView.Member member) {
        NodeId node = member.node();
        Role role = now.role(node);
        boolean runs = role == Role.WITNESS
                || now.node(node).state().filter(ServerState.RUNNING::equals).isPresent();
        NodeId upstream =
                role == Role.PRIMARY ? null : now.node(node).upstream().orElse(member.upstream());
        return new NodeRow(
                now.state().cluster(),
                node,
                upstream,
                new Registered(role.name().toLowerCase(Locale.ROOT), runs && now.isReporting(node)),
                now.profile(node).orElse(member.profile()));
    }

    String conninfo() {
        return profile.address().conninfo();
    }

    String replicationUser() {
        Matcher user = USER.matcher(profile.address().conninfo());
        return user.find()
                ? user.group(1).substring(0, Math.min(63, user.group(1).length()))
                : "";
    }
}
