package io.pgbaton.cli.member;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.request.NodeChoice;
import io.pgbaton.cli.request.NodeRequest;
import io.pgbaton.cli.request.OperatorRequest;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.request.RequestRunner;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import java.time.Duration;
import picocli.CommandLine.Mixin;

/// The shared options and implementation of `standby register` and `witness register`.
final class Registering {

    @Mixin
    private NodeChoice node = new NodeChoice();

    @Mixin
    private RepmgrRegisterOptions repmgrs = new RepmgrRegisterOptions();

    @Mixin
    private RequestOptions options = new RequestOptions();

    ExitCode run(Session session) {
        repmgrs.remark(session);
        ClusterId cluster = session.requiredCluster();
        NodeId member = node.of(session);
        OperatorRequest request = new OperatorRequest(
                "registering node " + member + " of " + cluster,
                cluster,
                new Request.RegisterNode(member),
                Duration.ofSeconds(60));
        return new NodeRequest(request, ExitCode.BAD_CONFIG, "node " + member + " is a member of " + cluster)
                .run(new RequestRunner(session, session.failover(), options));
    }
}
