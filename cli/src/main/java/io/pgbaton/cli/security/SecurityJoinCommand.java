package io.pgbaton.cli.security;

import io.pgbaton.authority.JoinTokens;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.TimeSpan;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton security join`: creates a single-use token for enrolling a node.
@Command(
        name = "join",
        description = {
            "Prints a single-use token for enrolling one node. By default the token expires after one hour.",
            "Run this command on the CA host, then run `pgbaton node enrol --join TOKEN` on the node's host."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton security join orders 1",
            "  pgbaton security join orders 2 --hosts 'db2.example.org,10.0.0.*' --for 10min"
        })
public final class SecurityJoinCommand implements Verb {

    @Parameters(index = "0", paramLabel = "CLUSTER", description = "Cluster of the node")
    private String cluster = "";

    @Parameters(index = "1", paramLabel = "NODE", description = "Node ID (node_id in agent.conf)")
    private int node;

    @Option(
            names = "--hosts",
            paramLabel = "PATTERN",
            split = ",",
            description =
                    "Host names and addresses allowed in the node's certificate; * matches any text (default: any that no other component uses)")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--for",
            paramLabel = "LENGTH",
            description = "Lifetime of the token, such as 90s, 30min, 2h or 1d (default: 1h)")
    private @Nullable String duration;

    @Mixin
    private CaDirectoryOptions caDirectory = new CaDirectoryOptions();

    @Mixin
    private ChangeOptions options = new ChangeOptions();

    /// The result for `--json`. `token` is null in a dry run.
    record CreatedJoinToken(
            ClusterId cluster,
            NodeId node,
            Instant until,
            @Nullable String token) {}

    @Override
    public ExitCode call(Session session) {
        ClusterId clusterId = Session.parseCluster(cluster);
        NodeId nodeId = Session.parseNode("NODE", node);
        Duration lifetime = duration == null ? JoinTokens.DEFAULT_VALIDITY : TimeSpan.parse("--for", duration);
        JoinTokens tokens = new JoinTokens(caDirectory.fleet(session).authority(), InstantSource.system());
        Instant until = Instant.now().plus(lifetime);
        String token = null;
        if (!options.isDryRun()) {
            token = tokens.create(clusterId, nodeId, hosts, lifetime).encoded();
            caDirectory
                    .operator(session)
                    .record(
                            EventKind.ACCESS_GRANTED,
                            clusterId,
                            " created a join token for node " + nodeId + " of " + clusterId + ", valid until " + until,
                            Map.of("action", "join", "node", nodeId.toString()));
        }
        if (options.isJson()) {
            session.printJson(new CreatedJoinToken(clusterId, nodeId, until, token));
            return ExitCode.SUCCESS;
        }
        if (token != null) {
            session.print(token);
        }
        session.progress((token == null ? "dry run: a token would be" : "The token is") + " valid for one use until "
                + session.screen().times().second(until) + ". On the host of node " + nodeId + " of " + clusterId
                + ", run:"
                + " pgbaton node enrol --join TOKEN -f /etc/pgbaton/agent.conf");
        return ExitCode.SUCCESS;
    }
}
