package io.pgbaton.cli.member;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.request.NodeSelector;
import io.pgbaton.cli.request.OperatorRequest;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.request.RequestRunner;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton primary register`: registers the initial primary of a cluster, or a restored or upgraded one.
@Command(
        name = "register",
        description = {
            "Registers a node as the initial primary of its cluster. The node's agent must be running. The server is promoted, because pgbaton starts every server as a standby.",
            "After a point-in-time recovery or pg_upgrade, --force makes the node's data directory the data of the whole cluster. The previous primary must be stopped. The other nodes are then rewound or cloned, and lose every transaction that this node does not have.",
            "The default node is the one in this host's agent.conf."
        },
        footer = {
            "",
            "Examples:",
            "  sudo -u postgres pgbaton primary register --create-roles -f /etc/pgbaton/agent.conf",
            "  pgbaton primary register -f /etc/pgbaton/agent.conf",
            "  pgbaton primary register --cluster orders --node-id 1 --dry-run",
            "  pgbaton primary register --cluster orders --node-id 1 --force --dry-run"
        })
public final class PrimaryRegisterCommand implements Verb {

    @Mixin
    private NodeSelector choice = new NodeSelector();

    @Option(
            names = {"-F", "--force"},
            description = "Replace the cluster's primary with this restored or upgraded node")
    private boolean force;

    @Option(
            names = "--unreachable-stopped",
            description = "With --force, confirm that PostgreSQL and the agent are stopped on an unreachable primary; "
                    + "a false confirmation can cause split-brain")
    private boolean unreachableStopped;

    @Mixin
    private RoleOptions roles = new RoleOptions();

    @Mixin
    private RepmgrRegisterOptions repmgrOptions = new RepmgrRegisterOptions();

    @Mixin
    private RequestOptions options = new RequestOptions();

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.QUERY, ExitCode.PROMOTION_FAIL);
    }

    @Override
    public ExitCode call(Session session) {
        if (roles.isRequested()) {
            return roles.create(session, options);
        }
        if (unreachableStopped && !force) {
            throw CommandFailed.badConfig("--unreachable-stopped requires --force");
        }
        ClusterId cluster = session.requiredCluster();
        NodeId node = choice.resolve(session);
        // Scripts written for repmgr pass --force to a first registration, which every service version accepts.
        boolean replaces = force && session.failover().hasPrimary(cluster);
        repmgrOptions.warnIfIgnored(session, force && !replaces);
        OperatorRequest request = new OperatorRequest(
                "registration of node " + node + " as primary of " + cluster,
                cluster,
                replaces
                        ? new Request.ReregisterPrimary(node, unreachableStopped ? Boolean.TRUE : null)
                        : new Request.RegisterPrimary(node),
                Duration.ofSeconds(60));
        return new RequestRunner(session, options)
                .run(
                        request,
                        ExitCode.PROMOTION_FAIL,
                        ExitCode.PROMOTION_FAIL,
                        "node " + node + " is primary of " + cluster);
    }
}
