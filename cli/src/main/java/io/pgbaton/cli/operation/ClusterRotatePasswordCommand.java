package io.pgbaton.cli.operation;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.operation.OperationAction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `pgbaton cluster rotate-password`: replaces the agents' database passwords.
@Command(
        name = "rotate-password",
        description = {
            "Gives the database roles of the agents and of replication new random passwords, and updates each node's password file. Replication and automatic failover continue. Other programs that use these roles need the new password from that file."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton cluster rotate-password orders",
            "  pgbaton cluster rotate-password --name '*' --parallel 10 --dry-run"
        })
public final class ClusterRotatePasswordCommand extends OperationVerb {

    @Parameters(
            arity = "0..1",
            paramLabel = "CLUSTER",
            description = "Cluster name, unless an option selects the clusters")
    private @Nullable String cluster;

    @Override
    public ExitCode call(Session session) {
        return run(session, selection.orLocalCluster(session, cluster), OperationAction.RotatePasswords::new);
    }
}
