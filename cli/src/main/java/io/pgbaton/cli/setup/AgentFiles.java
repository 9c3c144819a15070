package io.pgbaton.cli.setup;

import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.NodeName;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Formats the files of an agent.
public final class AgentFiles {

    private AgentFiles() {}

    public static String format(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(setting -> setting.getKey() + " = " + AgentConf.quoted(setting.getValue()) + "\n")
                .collect(Collectors.joining());
    }

    static Map<String, String> identity(ClusterId cluster, NodeId node, String location) {
        String name = cluster + "-" + node;
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("cluster", cluster.name());
        settings.put("node_id", node.toString());
        settings.put("node_name", NodeName.isUsable(name) ? name : "node-" + node);
        settings.put("location", location);
        return settings;
    }

    public static Map<String, String> listeners(String host, int port) {
        boolean ipv6 = host.contains(":");
        return new TreeMap<>(Map.of(
                "http_listen",
                (ipv6 ? "[::]:" : "0.0.0.0:") + port,
                "advertised_url",
                "https://" + (ipv6 ? "[" + host + "]" : host) + ":" + port));
    }

    /// Any host matches, because the agent verifies a server's certificate before it logs in.
    public static String passfile(String role, String password) {
        return "*:*:*:" + role + ":" + password + "\n";
    }
}
