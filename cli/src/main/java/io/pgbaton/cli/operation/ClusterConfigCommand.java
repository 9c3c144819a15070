package io.pgbaton.cli.operation;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.fleet.ClusterConfiguration;
import io.pgbaton.contracts.fleet.FleetSelector;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.ClusterParameters;
import io.pgbaton.contracts.operation.OperationAction;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton cluster config`: manages the PostgreSQL parameters of clusters.
@Command(
        name = "config",
        description = {
            "Manages PostgreSQL parameters for one cluster or a selection. Every running node validates a change before any cluster is changed.",
            "apply replaces all managed parameters with those in FILE, in postgresql.conf syntax. With --dry-run, a change is only validated and printed as a diff."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton cluster config show orders",
            "  pgbaton cluster config set orders work_mem=64MB",
            "  pgbaton cluster config set --label tier=1 shared_buffers=8GB --dry-run",
            "  pgbaton cluster config unset --cluster orders work_mem",
            "  pgbaton cluster config apply --name 'orders-*' tuning.conf",
            "  pgbaton cluster config history orders",
            "  pgbaton cluster config rollback orders --revision 3"
        })
public final class ClusterConfigCommand extends OperationVerb {

    private enum Action {
        SHOW,
        HISTORY,
        SET,
        UNSET,
        APPLY,
        ROLLBACK
    }

    @Parameters(index = "0", paramLabel = "ACTION", description = "show, history, set, unset, apply or rollback")
    private Action action = Action.SHOW;

    @Parameters(
            index = "1..*",
            paramLabel = "[CLUSTER] ARGUMENT",
            description =
                    "Cluster name, unless an option selects the clusters. Then NAME=VALUE for set, NAME for unset, or FILE for apply")
    private List<String> words = List.of();

    @Option(
            names = "--revision",
            paramLabel = "N",
            description = "For rollback: return to this revision (default: the previous one)")
    private @Nullable Long revision;

    @Option(
            names = "--operation",
            paramLabel = "ID",
            description = "For rollback: undo this operation, in the clusters that it changed")
    private @Nullable String operation;

    @Override
    public ExitCode call(Session session) {
        if (action != Action.ROLLBACK && (revision != null || operation != null)) {
            throw CommandFailed.badConfig("--revision and --operation apply only to rollback");
        }
        boolean named = startsWithCluster(session);
        List<String> arguments = words.subList(named ? 1 : 0, words.size());
        if (action != Action.SET && action != Action.UNSET && arguments.size() != (action == Action.APPLY ? 1 : 0)) {
            throw CommandFailed.badConfig("wrong number of arguments (see pgbaton cluster config --help)");
        }
        FleetSelector selector = selection.orLocalCluster(session, named ? words.getFirst() : null);
        return switch (action) {
            case SHOW, HISTORY -> print(session, session.failover().parameters(selector));
            case SET ->
                run(
                        session,
                        selector,
                        () -> new OperationAction.Configure(ParameterText.fromArguments(arguments), List.of(), null));
            case UNSET -> run(session, selector, () -> new OperationAction.Configure(Map.of(), arguments, null));
            case APPLY ->
                run(
                        session,
                        selector,
                        () -> new OperationAction.Configure(
                                ParameterText.fromFile(Path.of(arguments.getFirst())), List.of(), true));
            case ROLLBACK ->
                run(
                        session,
                        selector,
                        () -> new OperationAction.Rollback(
                                revision, operation == null ? null : new RequestId(operation)));
        };
    }

    private boolean startsWithCluster(Session session) {
        return switch (action) {
            case SHOW, HISTORY, ROLLBACK -> !words.isEmpty();
            case SET -> words.size() > 1 && !words.getFirst().contains("=");
            case UNSET, APPLY -> words.size() > 1 && !selection.isGiven(session);
        };
    }

    private ExitCode print(Session session, List<ClusterConfiguration> clusters) {
        PrintWriter out = session.screen().out();
        if (options.isJson()) {
            session.printJson(clusters);
            return ExitCode.SUCCESS;
        }
        for (ClusterConfiguration cluster : clusters) {
            ClusterParameters parameters = cluster.parameters();
            out.println("# " + cluster.cluster() + ", revision " + parameters.revision());
            if (action == Action.SHOW) {
                out.print(ParameterText.format(parameters.values()));
            } else {
                parameters.history().reversed().forEach(each -> {
                    out.println("revision " + each.number() + " at " + each.at().truncatedTo(ChronoUnit.SECONDS)
                            + " by " + each.by() + ", operation " + each.operation());
                    each.changes().forEach(change -> out.println("  " + change));
                });
            }
        }
        return ExitCode.SUCCESS;
    }
}
