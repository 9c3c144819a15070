package io.pgbaton.cli.member;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.report.NodeProfile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `pgbaton primary unregister`: removes a former primary from its cluster.
@Command(
        name = "unregister",
        description = {
            "Permanently removes a former primary from the cluster. The current primary cannot be removed: run pgbaton standby switchover first.",
            "The default node is the one in this host's agent.conf."
        },
        footer = {"", "Examples:", "  pgbaton primary unregister --cluster orders --node-id 1 --dry-run"})
public final class PrimaryUnregisterCommand implements Verb {

    private final Session session;

    @Mixin
    private NodeRemoval removal = new NodeRemoval();

    public PrimaryUnregisterCommand(Session session) {
        this.session = session;
    }

    @Override
    public ExitCode call() {
        return removal.run(session, NodeProfile.Kind.SERVER);
    }
}
