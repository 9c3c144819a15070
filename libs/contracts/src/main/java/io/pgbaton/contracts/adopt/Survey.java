package io.pgbaton.contracts.adopt;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.pgbaton.contracts.id.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A repmgr or Patroni cluster as seen from one node: its nodes, the problems to fix, and the translation
/// of the node's settings.
public record Survey(
        NodeId node,
        List<Registered> nodes,
        List<Finding> findings,
        Translation settings,
        @Nullable Patroni patroni) {

    @JsonCreator
    public Survey {
        nodes = nodes == null ? List.of() : List.copyOf(nodes);
        findings = findings == null ? List.of() : List.copyOf(findings);
    }

    public Survey(NodeId node, List<Registered> nodes, List<Finding> findings, Translation settings) {
        this(node, nodes, findings, settings, null);
    }

    /// The additional facts about a Patroni cluster. `cluster` and `httpListen` are the defaults for agent.conf.
    public record Patroni(String cluster, String httpListen, Map<String, String> policy, List<Judged> settings) {
        public Patroni {
            policy = Collections.unmodifiableMap(new TreeMap<>(policy));
            settings = settings == null ? List.of() : List.copyOf(settings);
        }
    }

    /// What becomes of one of Patroni's settings. Its value is omitted, because it could be a secret.
    public record Judged(String name, Verdict verdict, String note) {}

    public enum Verdict {
        MAPPED,
        UNNECESSARY,
        UNSUPPORTED
    }

    /// A node's registered or actual role.
    public enum Kind {
        PRIMARY,
        STANDBY,
        WITNESS
    }

    /// A row of `repmgr.nodes`. `found` describes the server at its `conninfo`, and is null if that is unreachable.
    public record Registered(
            NodeId id,
            String name,
            Kind type,
            boolean active,
            @Nullable NodeId upstream,
            String host,
            @Nullable Found found) {

        public boolean hasServer() {
            return type != Kind.WITNESS;
        }
    }

    /// The actual state of a server and its repmgrd. `startedAt` is the postmaster start time in PostgreSQL's
    /// format.
    public record Found(Kind as, String startedAt, Daemon repmgrd) {}

    /// The repmgrd of a node. `pid` is null if it is not running.
    public record Daemon(@Nullable Integer pid, boolean paused) {

        public boolean runs() {
            return pid != null;
        }

        /// Whether this repmgrd can promote its server or change its upstream at any moment.
        public boolean acts() {
            return runs() && !paused;
        }

        @Override
        public String toString() {
            return pid == null ? "stopped" : (paused ? "paused" : "running") + " (pid " + pid + ")";
        }
    }

    /// The repmgr.conf settings that are carried over to agent.conf, and those that are dropped.
    public record Translation(List<Setting> taken, List<Setting> dropped) {

        public Translation {
            taken = taken == null ? List.of() : List.copyOf(taken);
            dropped = dropped == null ? List.of() : List.copyOf(dropped);
        }
    }

    /// A setting. `note` gives its origin or the reason for dropping it. `value` is empty if it is irrelevant.
    public record Setting(String name, String value, String note) {}

    /// Returns this node's row, or empty if the node is not registered.
    public Optional<Registered> self() {
        return nodes.stream().filter(registered -> registered.id().equals(node)).findFirst();
    }

    /// Returns the primary if exactly one node is both registered and running as a primary.
    public Optional<Registered> primary() {
        List<Registered> all = nodes.stream()
                .filter(registered -> registered.active() && registered.type() == Kind.PRIMARY)
                .filter(registered ->
                        registered.found() != null && registered.found().as() == Kind.PRIMARY)
                .toList();
        return all.size() == 1 ? Optional.of(all.getFirst()) : Optional.empty();
    }

    /// Returns the nodes whose repmgrd is running, even if paused.
    public List<Registered> withDaemon() {
        return nodes.stream()
                .filter(registered -> registered.found() != null
                        && registered.found().repmgrd().runs())
                .toList();
    }

    /// Returns the findings that block adoption.
    public List<Finding> mustBeMended() {
        return findings.stream()
                .filter(finding -> finding.level() == Finding.Level.MUST)
                .toList();
    }
}
