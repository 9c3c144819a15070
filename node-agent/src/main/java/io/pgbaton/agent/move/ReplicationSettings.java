package io.pgbaton.agent.move;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.decide.SettingPlan;
import io.pgbaton.agent.decide.SlotPlan;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.MemberAddress;
import io.pgbaton.agent.report.ChildNodes;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.NodeName;
import io.pgbaton.contracts.id.PostgresVersion;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/// Builds the connection strings for other nodes, and the settings that make the local server stream from one of
/// them.
///
/// `view` supplies the current view.
public record ReplicationSettings(AgentConfig config, Supplier<ClusterView> view) {

    /// Returns the connection string for another node: its address from the view, with this node's login settings.
    public Conninfo conninfoOf(ClusterView view, NodeId node) throws IOException {
        return view.member(node)
                .flatMap(MemberAddress::of)
                .map(config.node()::at)
                .map(this::withPassfile)
                .orElseThrow(() -> new IOException("the view has no server address for node " + node + ""));
    }

    /// Returns the connection string for streaming, with the replication user and this node's name. The name must
    /// be right from the first connection, because synchronous commits are acknowledged by `application_name`.
    public Conninfo forStreaming(Conninfo upstream) {
        return withPassfile(upstream.without("dbname").without("password"))
                .with("user", config.server().replication().user())
                .with("application_name", applicationName());
    }

    /// Returns the connection string for streaming from another cluster, whose members may have this node's name.
    public Conninfo forExternalSource(Conninfo source) {
        return forStreaming(source).with("application_name", outsiderName());
    }

    /// Returns this node's name in the view. Falls back to the configured name if the node is not a member yet, or
    /// if PostgreSQL would alter the view's name. It never returns the name of another member.
    public String applicationName() {
        ClusterView current = view.get();
        String configured = config.node().name();
        boolean taken = current.members().stream()
                .anyMatch(other -> NodeName.same(other.profile().name(), configured));
        return current.member(config.node().id())
                .map(member -> NodeName.isUsable(member.profile().name())
                        ? member.profile().name()
                        : configured)
                .orElseGet(() -> taken ? outsiderName() : configured);
    }

    private String outsiderName() {
        return NodeName.ofOutsider(config.node().cluster(), config.node().name());
    }

    public Map<String, String> toFollow(Conninfo upstream) {
        Map<String, String> settings = new LinkedHashMap<>();
        PostgresVersion version = new DataDirectory(config.server().dataDirectory()).version();
        // PostgreSQL synchronizes logical slots over an ordinary connection to this database.
        Conninfo streaming = version.synchronizesSlots()
                ? forStreaming(upstream).with("dbname", upstream.database())
                : forStreaming(upstream);
        settings.put("primary_conninfo", streaming.formatForLibpq(version.major()));
        settings.put("primary_slot_name", config.server().replication().slots() ? slot() : "");
        return settings;
    }

    public static Map<String, String> withoutUpstream() {
        return Map.of("primary_conninfo", "");
    }

    /// Uses a separate `application_name`, so that the upstream does not mistake the backup's WAL stream for a
    /// standby.
    public Conninfo forBackup(Conninfo upstream) {
        return forStreaming(upstream).with("application_name", ChildNodes.BACKUP);
    }

    /// Disables the apply delay for a fresh copy, which would otherwise not stream until the delay has passed. This
    /// also clears a delay inherited from the source.
    public static Map<String, String> undelayed() {
        return Map.of(SettingPlan.APPLY_DELAY, "0");
    }

    public String slot() {
        return SlotPlan.nameFor(config.node().id());
    }

    private Conninfo withPassfile(Conninfo conninfo) {
        return config.server()
                .replication()
                .passfile()
                .map(file -> conninfo.with("passfile", file.toString()))
                .orElse(conninfo);
    }
}
