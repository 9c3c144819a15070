package io.pgbaton.cli.daemon;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.AgentConf;
import io.pgbaton.contracts.id.NodeId;
import java.nio.file.Path;

/// The start command, stop command and HTTP address of the agent that an agent.conf configures.
record AgentService(String name, String startCommand, String stopCommand, String address) {

    private static final String DEFAULT_FILE_NAME = "agent";

    static AgentService of(AgentConf conf) {
        String unit = unit(conf.file());
        String listen = conf.setting("http_listen").orElse("127.0.0.1:8008");
        int colon = listen.lastIndexOf(':');
        if (colon < 1) {
            throw CommandFailed.badConfig(
                    conf.file() + ": http_listen \"" + listen + "\" is invalid: expected address:port");
        }
        return new AgentService(
                "the agent" + conf.node().map(AgentService::named).orElse("") + " on this host",
                conf.setting("agent_service_start_command").orElse("systemctl start " + unit),
                conf.setting("agent_service_stop_command").orElse("systemctl stop " + unit),
                (conf.setting("credentials").isPresent() ? "https://" : "http://")
                        + reachable(listen.substring(0, colon))
                        + listen.substring(colon));
    }

    private static String named(NodeId node) {
        return " of node " + node;
    }

    /// Returns the systemd unit: `pgbaton-agent`, or on a host with several agents, the `pgbaton-agent@` instance
    /// named after the file.
    private static String unit(Path file) {
        String name = String.valueOf(file.getFileName()).replaceFirst("\\.conf$", "");
        boolean isInstance = file.toAbsolutePath().startsWith("/etc/pgbaton") && !name.equals(DEFAULT_FILE_NAME);
        return isInstance ? "pgbaton-agent@" + name : "pgbaton-agent";
    }

    /// Maps a wildcard listen address to loopback.
    private static String reachable(String host) {
        return switch (host) {
            case "0.0.0.0", "*" -> "127.0.0.1";
            case "[::]", "::" -> "[::1]";
            default -> host;
        };
    }

    CommandFailed failed(String what) {
        return new CommandFailed(ExitCode.AGENT_SERVICE, what);
    }
}
