package io.pgbaton.cli.operation;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.fleet.ClusterAccess;
import io.pgbaton.contracts.fleet.FleetSelector;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.AccessSyntax;
import io.pgbaton.contracts.operation.ClientAccess;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.text.ByteOrderMark;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton cluster hba`: manages the client authentication of clusters.
@Command(
        name = "hba",
        description = {
            "Manages pg_hba.conf and pg_ident.conf for one cluster or a selection. Every running node validates a change before any cluster is changed.",
            "apply replaces the managed rules with those in FILE. They precede each node's own rules, and never lock out the agents or replication."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton cluster hba show orders",
            "  pgbaton cluster hba apply orders clients.conf --dry-run",
            "  pgbaton cluster hba apply --label tier=1 clients.conf --ident maps.conf",
            "  pgbaton cluster hba history orders",
            "  pgbaton cluster hba rollback orders --revision 3"
        })
public final class ClusterHbaCommand extends OperationVerb {

    private enum Action {
        SHOW,
        HISTORY,
        APPLY,
        ROLLBACK
    }

    @Parameters(index = "0", paramLabel = "ACTION", description = "show, history, apply or rollback")
    private Action action = Action.SHOW;

    @Parameters(
            index = "1..*",
            paramLabel = "[CLUSTER] FILE",
            description =
                    "Cluster name, unless an option selects the clusters. Then for apply, a file in pg_hba.conf syntax")
    private List<String> words = List.of();

    @Option(
            names = "--ident",
            paramLabel = "FILE",
            description = "For apply: also replace the managed lines of pg_ident.conf")
    private @Nullable Path ident;

    @Option(
            names = "--revision",
            paramLabel = "N",
            description =
                    "For rollback: return to this revision, or remove all managed rules with 0 (default: the previous one)")
    private @Nullable Long revision;

    @Option(
            names = "--operation",
            paramLabel = "ID",
            description = "For rollback: undo this operation, in the clusters where it is the latest change")
    private @Nullable String operation;

    @Override
    public ExitCode call(Session session) {
        if (action != Action.ROLLBACK && (revision != null || operation != null)) {
            throw CommandFailed.badConfig("--revision and --operation apply only to rollback");
        }
        if (action != Action.APPLY && ident != null) {
            throw CommandFailed.badConfig("--ident applies only to apply");
        }
        int names = words.size() - (action == Action.APPLY ? 1 : 0);
        if (names < 0 || names > 1) {
            throw CommandFailed.badConfig("wrong number of arguments (see pgbaton cluster hba --help)");
        }
        FleetSelector selector = selection.orLocalCluster(session, names == 1 ? words.getFirst() : null);
        return switch (action) {
            case SHOW, HISTORY -> print(session, session.failover().access(selector));
            case APPLY -> run(session, selector, this::readFiles);
            case ROLLBACK ->
                run(
                        session,
                        selector,
                        () -> new OperationAction.RollbackAccess(
                                revision, operation == null ? null : new RequestId(operation)));
        };
    }

    /// An empty file is more often a mistake than a decision to remove every client.
    private OperationAction readFiles() {
        List<String> hba = rulesIn(Path.of(words.getLast()));
        if (hba.isEmpty() && ident == null) {
            throw CommandFailed.badConfig(
                    words.getLast() + " has no rules: to remove all managed rules, use rollback --revision 0");
        }
        return new OperationAction.SetAccess(hba, ident == null ? null : rulesIn(ident));
    }

    private static List<String> rulesIn(Path file) {
        return ParameterText.read(
                file, text -> AccessSyntax.rules(ByteOrderMark.without(text).replace('\u00A0', ' ')));
    }

    private ExitCode print(Session session, List<ClusterAccess> clusters) {
        if (options.isJson()) {
            session.printJson(clusters);
            return ExitCode.SUCCESS;
        }
        PrintWriter out = session.screen().out();
        for (ClusterAccess cluster : clusters) {
            ClientAccess access = cluster.access();
            out.println("# " + cluster.cluster() + ", revision " + access.revision());
            if (action == Action.SHOW) {
                access.rules().hba().forEach(out::println);
                access.rules().ident().forEach(line -> out.println("# pg_ident.conf: " + line));
            } else {
                access.history().reversed().forEach(each -> {
                    out.println("revision " + each.number() + " at " + each.at().truncatedTo(ChronoUnit.SECONDS)
                            + " by " + each.by() + ", operation " + each.operation());
                    access.rulesOf(each.number() - 1)
                            .ifPresent(before ->
                                    before.differencesTo(each.rules()).forEach(change -> out.println("  " + change)));
                });
            }
        }
        return ExitCode.SUCCESS;
    }
}
