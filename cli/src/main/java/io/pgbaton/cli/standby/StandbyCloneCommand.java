package io.pgbaton.cli.standby;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.request.NodeRequest;
import io.pgbaton.cli.request.OperatorRequest;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.request.RequestRunner;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.contracts.request.Request;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton standby clone`: creates a standby in an empty data directory.
@Command(
        name = "clone",
        description = {
            "Creates a standby in a node's empty data directory, starts it and adds it to the cluster. The source is the primary, another standby, or a pgBackRest or Barman backup. The node's agent must be running. No connection options are needed.",
            "The default node is the one in this host's agent.conf."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton standby clone -f /etc/pgbaton/agent.conf",
            "  pgbaton standby clone --cluster orders --node-id 3 --wait 7200",
            "  pgbaton standby clone --cluster orders --node-id 4 --upstream-node-id 2 --verify-backup",
            "  pgbaton standby clone --cluster orders --node-id 4 --from pg_basebackup"
        })
public final class StandbyCloneCommand implements Verb {

    private final Session session;

    @Option(names = "--node-id", paramLabel = "N", description = "Node ID (default: node_id in agent.conf)")
    private @Nullable Integer nodeId;

    @Option(
            names = "--upstream-node-id",
            paramLabel = "N",
            description = "Clone and stream from this standby instead of the primary")
    private @Nullable Integer upstream;

    @Option(
            names = {"-c", "--fast-checkpoint"},
            description = "Request an immediate checkpoint, regardless of pg_basebackup_options")
    private boolean fastCheckpoint;

    @Option(names = "--verify-backup", description = "Verify the copy with pg_verifybackup before starting it")
    private boolean verify;

    @Option(
            names = "--from",
            paramLabel = "TOOL",
            description =
                    "Tool to clone with: pg_basebackup, pgbackrest or barman (default: the backup tool configured in the node's agent.conf, otherwise pg_basebackup)")
    private @Nullable String from;

    @Option(names = "--without-barman", description = "Same as --from pg_basebackup")
    private boolean withoutBarman;

    @Option(
            names = "--copy-external-config-files",
            arity = "0..1",
            fallbackValue = "samepath",
            paramLabel = "PLACE",
            description =
                    "Also copy configuration files outside the data directory, to the same path (samepath, the default) or into the data directory (pgdata)")
    private @Nullable String externalFiles;

    @Mixin
    private RequestOptions options = new RequestOptions();

    public StandbyCloneCommand(Session session) {
        this.session = session;
    }

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.BAD_BASEBACKUP);
    }

    @Override
    public ExitCode call() {
        ClusterId cluster = session.requiredCluster();
        NodeId node = session.nodeOrLocal(nodeId);
        CloneOptions cloneOptions = new CloneOptions(
                fastCheckpoint ? true : null, verify ? true : null, externalFilesDestination(), tool());
        OperatorRequest request = new OperatorRequest(
                "clone of node " + node + " of " + cluster,
                cluster,
                new Request.CloneStandby(
                        node,
                        upstream == null ? null : Session.parseNode("--upstream-node-id", upstream),
                        cloneOptions.areNone() ? null : cloneOptions),
                Duration.ofHours(1));
        return new NodeRequest(request, ExitCode.BAD_BASEBACKUP, "node " + node + " is a standby of " + cluster)
                .run(new RequestRunner(session, session.failover(), options));
    }

    private CloneOptions.@Nullable Tool tool() {
        if (withoutBarman && from != null && !from.equals("pg_basebackup")) {
            throw CommandFailed.badConfig("--without-barman and --from " + from + " cannot be used together");
        }
        if (from == null) {
            return withoutBarman ? CloneOptions.Tool.PG_BASEBACKUP : null;
        }
        return Stream.of(CloneOptions.Tool.values())
                .filter(tool -> tool.program().equals(from))
                .findFirst()
                .orElseThrow(() ->
                        CommandFailed.badConfig("--from " + from + ": expected pg_basebackup, pgbackrest or barman"));
    }

    private CloneOptions.@Nullable ExternalFiles externalFilesDestination() {
        return switch (externalFiles) {
            case null -> null;
            case "samepath" -> CloneOptions.ExternalFiles.SAMEPATH;
            case "pgdata" -> CloneOptions.ExternalFiles.PGDATA;
            default ->
                throw CommandFailed.badConfig(
                        "--copy-external-config-files " + externalFiles + ": expected samepath or pgdata");
        };
    }
}
