package io.pgbaton.cli.member;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.report.NodeProfile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `pgbaton witness unregister`: removes a witness from its cluster.
@Command(
        name = "unregister",
        description = {
            "Removes a witness from the cluster. To add it back, run pgbaton witness register.",
            "The default node is the one in this host's agent.conf."
        },
        footer = {"", "Examples:", "  pgbaton witness unregister --cluster orders --node-id 9"})
public final class WitnessUnregisterCommand implements Verb {

    private final Session session;

    @Mixin
    private NodeRemoval removal = new NodeRemoval();

    public WitnessUnregisterCommand(Session session) {
        this.session = session;
    }

    @Override
    public ExitCode call() {
        return removal.run(session, NodeProfile.Kind.WITNESS);
    }
}
