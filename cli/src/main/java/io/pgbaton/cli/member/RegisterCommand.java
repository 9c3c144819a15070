package io.pgbaton.cli.member;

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
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton standby register` and `witness register`: add an unregistered node back to its cluster.
public abstract class RegisterCommand implements Verb {

    @Mixin
    private NodeSelector node = new NodeSelector();

    @Option(
            names = {"-F", "--force"},
            hidden = true,
            description = "Accepted for repmgr compatibility; ignored")
    private boolean force;

    @Mixin
    private RepmgrRegisterOptions repmgrOptions = new RepmgrRegisterOptions();

    @Mixin
    private RequestOptions options = new RequestOptions();

    @Override
    public ExitCode call(Session session) {
        repmgrOptions.warnIfIgnored(session, force);
        ClusterId cluster = session.requiredCluster();
        NodeId member = node.resolve(session);
        OperatorRequest request = new OperatorRequest(
                "registering node " + member + " of " + cluster,
                cluster,
                new Request.RegisterNode(member),
                Duration.ofSeconds(60));
        return new RequestRunner(session, options)
                .run(request, ExitCode.BAD_CONFIG, "node " + member + " is a member of " + cluster);
    }

    @Command(
            name = "register",
            description = {
                "Adds a previously unregistered standby back to the cluster. A new standby does not need this command: it joins automatically when its agent is running and its server is streaming.",
                "The default node is the one in this host's agent.conf."
            },
            footer = {
                "",
                "Examples:",
                "  pgbaton standby register -f /etc/pgbaton/agent.conf",
                "  pgbaton standby register --cluster orders --node-id 3 --dry-run"
            })
    public static final class Standby extends RegisterCommand {}

    @Command(
            name = "register",
            description = {
                "Adds a previously unregistered witness back to the cluster. A new witness does not need this command: it joins automatically when its agent is running.",
                "The default node is the one in this host's agent.conf."
            },
            footer = {"", "Examples:", "  pgbaton witness register -f /etc/pgbaton/agent.conf"})
    public static final class Witness extends RegisterCommand {}
}
