package io.pgbaton.cli.standby;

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

/// `pgbaton standby promote`: performs a manual failover.
@Command(
        name = "promote",
        description = {
            "Promotes a standby after the primary has failed. Use it when automatic failover is paused, set to manual, or waiting for an acknowledgement. The other standbys follow the new primary, and the old primary rejoins as a standby. The command is refused while the primary is healthy: use pgbaton standby switchover instead.",
            "The default node is the one in this host's agent.conf. If another standby has more WAL, the command fails and no node is promoted."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton standby promote -f /etc/pgbaton/agent.conf --dry-run",
            "  pgbaton standby promote --cluster orders --node-id 2"
        })
public final class StandbyPromoteCommand implements Verb {

    @Mixin
    private NodeSelector node = new NodeSelector();

    @Option(
            names = "--siblings-follow",
            hidden = true,
            description = "Accepted for repmgr compatibility; standbys always follow the new primary")
    private boolean siblingsFollow;

    @Option(
            names = {"-F", "--force"},
            hidden = true,
            description = "Accepted for repmgr compatibility; ignored")
    private boolean force;

    @Mixin
    private RequestOptions options = new RequestOptions();

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.PROMOTION_FAIL);
    }

    @Override
    public ExitCode call(Session session) {
        if (force) {
            session.progress("--force is ignored: a standby is never promoted while the primary is healthy");
        }
        if (siblingsFollow) {
            session.progress("--siblings-follow is ignored: standbys always follow the new primary");
        }
        ClusterId cluster = session.requiredCluster();
        NodeId standby = node.resolve(session);
        OperatorRequest request = new OperatorRequest(
                "promotion of node " + standby + " of " + cluster,
                cluster,
                new Request.PromoteStandby(standby),
                Duration.ofSeconds(90));
        return new RequestRunner(session, options)
                .run(
                        request,
                        ExitCode.PROMOTION_FAIL,
                        ExitCode.PROMOTION_FAIL,
                        "node " + standby + " is primary of " + cluster);
    }
}
