package io.pgbaton.cli.node;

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
import io.pgbaton.contracts.request.ServiceAction;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton node service`: starts, stops, restarts, reloads or checkpoints one server.
@Command(
        name = "service",
        description = {
            "Starts, stops, restarts, reloads or checkpoints PostgreSQL on a node, through its agent. A stopped server stays down until you start it. To stop the primary, run pgbaton standby switchover first.",
            "The primary is restarted in place, and the command waits until it accepts writes again. The restart interrupts all clients and empties unlogged tables. If the primary does not start within the promotion timeout, the command fails, and a standby is promoted unless automatic failover is paused.",
            "The default node is the one in this host's agent.conf."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton node service --action=restart --cluster orders --node-id 3",
            "  pgbaton node service --action=restart --cluster orders --node-id 1 --dry-run",
            "  pgbaton node service --action=reload -f /etc/pgbaton/agent.conf",
            "  pgbaton node service --list-actions"
        })
public final class NodeServiceCommand implements Verb {

    @Mixin
    private NodeSelector node = new NodeSelector();

    @Option(
            names = "--action",
            paramLabel = "ACTION",
            description = "Action to perform: start, stop, restart, reload or checkpoint")
    private @Nullable String action;

    @Option(names = "--checkpoint", description = "Run a checkpoint first, to shorten a stop or restart")
    private boolean checkpoint;

    @Option(names = "--list-actions", description = "List the available actions and exit")
    private boolean list;

    @Mixin
    private RequestOptions options = new RequestOptions();

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.LOCAL_COMMAND);
    }

    @Override
    public ExitCode call(Session session) {
        if (list) {
            Arrays.stream(ServiceAction.values())
                    .forEach(one -> session.screen().out().printf("%-10s  %s%n", one.word(), describe(one)));
            return ExitCode.SUCCESS;
        }
        ServiceAction requested = action();
        if (checkpoint && (requested == ServiceAction.STOP || requested == ServiceAction.RESTART)) {
            ExitCode first =
                    run(session, ServiceAction.CHECKPOINT, RequestRunner.nested(session, session.failover(), options));
            if (first != ExitCode.SUCCESS) {
                return first;
            }
        }
        return run(session, requested, new RequestRunner(session, options));
    }

    private ServiceAction action() {
        Optional<ServiceAction> requested = Arrays.stream(ServiceAction.values())
                .filter(one -> one.word().equals(action))
                .findFirst();
        if ("promote".equals(action)) {
            throw CommandFailed.badConfig(
                    "--action=promote is not supported: use pgbaton standby switchover, or pgbaton standby promote if the primary has failed");
        }
        return requested.orElseThrow(() -> CommandFailed.badConfig("--action must be one of "
                + Arrays.stream(ServiceAction.values()).map(ServiceAction::word).collect(Collectors.joining(", "))));
    }

    private ExitCode run(Session session, ServiceAction requested, RequestRunner runner) {
        ClusterId cluster = session.requiredCluster();
        NodeId server = node.resolve(session);
        OperatorRequest request = new OperatorRequest(
                requested.word() + " of node " + server + " of " + cluster,
                cluster,
                new Request.ServeNode(server, requested),
                Duration.ofMinutes(2));
        return runner.run(request, ExitCode.LOCAL_COMMAND, requested.word() + " of node " + server);
    }

    private static String describe(ServiceAction action) {
        return switch (action) {
            case START -> "Start a stopped standby";
            case STOP -> "Shut down a standby and keep it down until it is started";
            case RESTART -> "Shut down the server and start it again in the same role";
            case RELOAD -> "Reload the server's configuration";
            case CHECKPOINT -> "Run a checkpoint, or a restartpoint on a standby";
        };
    }
}
