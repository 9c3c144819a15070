package io.pgbaton.cli.member;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.request.NodeRequest;
import io.pgbaton.cli.request.NodeSelector;
import io.pgbaton.cli.request.OperatorRequest;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.request.RequestRunner;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import java.time.Duration;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The shared options and implementation of `standby register` and `witness register`.
final class NodeRegistration {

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

    ExitCode run(Session session) {
        repmgrOptions.warnIfIgnored(session, force);
        ClusterId cluster = session.requiredCluster();
        NodeId member = node.resolve(session);
        OperatorRequest request = new OperatorRequest(
                "registering node " + member + " of " + cluster,
                cluster,
                new Request.RegisterNode(member),
                Duration.ofSeconds(60));
        return new NodeRequest(request, ExitCode.BAD_CONFIG, "node " + member + " is a member of " + cluster)
                .run(new RequestRunner(session, session.failover(), options));
    }
}
