package io.pgbaton.cli.member;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.report.NodeProfile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `pgbaton standby unregister`: removes a standby from its cluster.
@Command(
        name = "unregister",
        description = {
            "Removes a standby from the cluster, so that pgbaton stops managing it. Its server keeps running and streaming until you stop it. To add it back, run pgbaton standby register.",
            "The default node is the one in this host's agent.conf."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton standby unregister --cluster orders --node-id 3 --dry-run",
            "  pgbaton standby unregister --cluster orders --node-id 3"
        })
public final class StandbyUnregisterCommand implements Verb {

    private final Session session;

    @Mixin
    private NodeRemoval removal = new NodeRemoval();

    public StandbyUnregisterCommand(Session session) {
        this.session = session;
    }

    @Override
    public ExitCode call() {
        return removal.run(session, NodeProfile.Kind.SERVER);
    }
}
