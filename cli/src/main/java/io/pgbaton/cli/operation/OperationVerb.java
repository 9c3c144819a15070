package io.pgbaton.cli.operation;

import io.pgbaton.cli.client.StatusCodes;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.session.NumberRange;
import io.pgbaton.cli.session.PointInTime;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.TimeSpan;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.fleet.FleetSelector;
import io.pgbaton.contracts.fleet.OperationRequest;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationStatus;
import io.pgbaton.contracts.operation.OperationTask;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options and the flow that all commands share which start an operation.
abstract class OperationVerb implements Verb {

    @Mixin
    SelectorOptions selection = new SelectorOptions();

    @Mixin
    RequestOptions options = new RequestOptions();

    @Option(names = "--parallel", paramLabel = "N", description = "Number of clusters to change at a time (default: 1)")
    private int parallel = 1;

    @Option(names = "--at", paramLabel = "TIME", description = "Start at this time, such as 03:00 or 2027-01-15T03:00")
    private @Nullable String at;

    @Option(
            names = "--ignore-window",
            description = "Restart servers and switch over outside the clusters' maintenance windows")
    private boolean ignoreWindow;

    @Option(
            names = "--first-stage",
            paramLabel = "N",
            description = "Change N clusters first, and the others only if those stay healthy for --stage-wait")
    private @Nullable Integer firstStage;

    @Option(
            names = "--stage-wait",
            paramLabel = "TIME",
            description = "Time to watch the first stage, such as 2h (default: 15min)")
    private @Nullable String stageWait;

    @Override
    public boolean usesHost() {
        return true;
    }

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.OPERATION_FAILED, ExitCode.OPERATION_UNFINISHED);
    }

    ExitCode run(Session session, FleetSelector selector, Supplier<OperationAction> action) {
        RequestId id = new RequestId(UUID.randomUUID().toString().substring(0, 13));
        OperationAction change = CommandFailed.validated(action);
        Function<Boolean, OperationRequest> requests = dryRun -> new OperationRequest(
                id,
                session.operator(),
                dryRun,
                selector,
                change,
                NumberRange.within("--parallel", parallel, 1, Operation.MAX_PARALLEL),
                at == null ? null : PointInTime.parse("--at", at, Instant.now(), ZoneId.systemDefault()),
                ignoreWindow ? true : null,
                stages());
        OperationRequest request = requests.apply(options.isDryRun());
        // An older service would ignore the stages, and change all clusters.
        if (request.stages() != null
                && session.failover().start(requests.apply(true)).operation().stages() == null) {
            throw CommandFailed.badConfig("the failover service does not support --first-stage: upgrade it first");
        }
        OperationStatus plan = session.failover().start(request);
        OperationWatch watch = new OperationWatch(session, options.isJson());
        if (options.isDryRun()) {
            watch.print(plan);
            session.progress("dry run: nothing was changed");
            return plan.clusters().stream().anyMatch(each -> each.stage() == OperationTask.Stage.FAILED)
                    ? ExitCode.BAD_CONFIG
                    : ExitCode.SUCCESS;
        }
        if (!options.isJson()) {
            plan.clusters().stream()
                    .filter(each -> request.action().needsValidation() || StatusCodes.hasWarning(each))
                    .forEach(each -> session.result(OperationWatch.format(plan, each)));
        }
        session.progress("operation " + id + " continues if you interrupt this command; see `pgbaton operation show "
                + id + "`");
        return watch.follow(plan, options.timeout(OperationWatch.UNLIMITED));
    }

    private Operation.@Nullable Stages stages() {
        if (firstStage == null && stageWait != null) {
            throw CommandFailed.badConfig("--stage-wait requires --first-stage");
        }
        if (firstStage == null) {
            return null;
        }
        int first = firstStage;
        Duration wait = TimeSpan.parse("--stage-wait", Objects.requireNonNullElse(stageWait, "15min"));
        return CommandFailed.validated(() -> new Operation.Stages(first, wait.toSeconds()));
    }
}
