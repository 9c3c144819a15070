package io.pgbaton.agent.parameters;

import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.report.Events;
import io.pgbaton.agent.settings.AppliedSettings;
import io.pgbaton.agent.settings.RequiredSettings;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.operation.ClusterParameters;
import io.pgbaton.contracts.operation.ClusterParameters.Difference;
import io.pgbaton.contracts.operation.Operation;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings this node's configuration in line with the view, and keeps a bad value from preventing a start.
public record ManagedParameters(ServerContext server, ClusterView view) {

    private static final Logger LOG = LoggerFactory.getLogger(ManagedParameters.class);

    /// Keeps the periodic update from editing the files during a start.
    private static final Object LOCK = new Object();

    private AppliedSettings applied(Events events) {
        return new AppliedSettings(server, events, "parameters");
    }

    private ClusterParameters wanted() {
        return view.policy().managedState().parameters();
    }

    private ParameterFile file() {
        return new ParameterFile(server.directory());
    }

    /// Returns why this node cannot use the parameters that `operation` would set.
    public Optional<String> validate(Operation operation, String scratch) throws IOException, SQLException {
        Map<String, String> proposed;
        try {
            proposed = wanted().after(operation);
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        List<Difference> changes = file().changesFor(proposed);
        ParameterTrial trial = new ParameterTrial(server, scratch);
        Optional<String> rejection =
                trial.rejection(changes, proposed, view.members().size());
        return rejection.isPresent() ? rejection : LiveParameterCheck.rejection(server, trial.effective(changes));
    }

    /// Returns the edits that are outstanding. A view without a revision, such as that of a new cluster,
    /// changes nothing.
    List<Difference> outstanding() throws IOException {
        return wanted().revision() == 0 ? List.of() : file().changesFor(wanted().values());
    }

    /// Leaves values to the operator that were managed for another cluster or before a major upgrade. The first
    /// revision would otherwise revert them.
    void releaseInherited() throws IOException {
        synchronized (LOCK) {
            if (wanted().revision() == 0) {
                file().retain(Set.of());
            }
        }
    }

    /// Writes all outstanding edits, or none and returns the reason. `writable` is checked just before the write.
    Optional<String> apply(Events events, BooleanSupplier writable) throws IOException {
        // The parameters of a removed or upgraded cluster may not suit this data.
        if (server.directory()
                .control()
                .filter(control -> control.systemId().equals(view.reign().systemId()))
                .isEmpty()) {
            return Optional.empty();
        }
        synchronized (LOCK) {
            if (wanted().revision() == 0) {
                return Optional.empty();
            }
            ParameterFile.Ledger ledger = file().read();
            if (ledger.failedRevision() == wanted().revision()) {
                return Optional.of(ledger.failure());
            }
            Map<String, String> found = server.directory().autoConf().values();
            List<Difference> changes = outstanding();
            if (!changes.isEmpty()) {
                ParameterTrial trial = new ParameterTrial(server, "new-parameters");
                Optional<String> rejection = trial.rejection(
                        changes, wanted().values(), view.members().size());
                if (rejection.isPresent()) {
                    return rejection;
                }
                if (!writable.getAsBoolean()) {
                    throw new IOException("PostgreSQL stopped during the validation");
                }
                file().apply(changes, trial.rules()::affectsStart);
                LOG.info("Applied revision {} of the cluster's parameters: {}", wanted().revision(), names(changes));
            }
            file().retain(wanted().values().keySet());
            applied(events).applied(wanted().values(), found);
            return Optional.empty();
        }
    }

    /// Starts a stopped server as a standby, with its required settings and the view's parameters.
    public static Postgres.Outcome start(
            ServerContext server, ClusterContext cluster, Map<String, String> upstream, Duration timeout) {
        return RequiredSettings.beforeStart(server, cluster.events(), upstream)
                .map(Postgres.Outcome::failed)
                .orElseGet(() -> new ManagedParameters(server, cluster.view()).start(cluster.events(), timeout));
    }

    /// If the start fails, it tries the values of the last successful one.
    private Postgres.Outcome start(Events events, Duration timeout) {
        synchronized (LOCK) {
            try {
                // The cause of an earlier failure may be gone.
                ParameterFile.Ledger before = file().read();
                file().write(new ParameterFile.Ledger(before.original(), before.started(), 0, ""));
                apply(events, () -> true)
                        .ifPresent(why -> LOG.warn("Starting without the cluster's latest parameters: {}", why));
            } catch (IOException e) {
                LOG.warn("Failed to apply the cluster's parameters: {}", ServerContext.oneLine(e));
            }
            Postgres.Outcome outcome = server.postgres().start(timeout);
            try {
                if (!outcome.done()) {
                    return startWithPreviousValues(events, outcome, timeout);
                }
                ParameterFile.Ledger ledger = file().read();
                file().write(new ParameterFile.Ledger(
                        ledger.original(), Map.of(), ledger.failedRevision(), ledger.failure()));
            } catch (IOException e) {
                LOG.warn("Failed to update the record of the parameters: {}", ServerContext.oneLine(e));
            }
            return outcome;
        }
    }

    /// If this start fails too, the parameters are not the cause, and the next attempt applies them again.
    private Postgres.Outcome startWithPreviousValues(Events events, Postgres.Outcome failed, Duration timeout)
            throws IOException {
        List<Difference> undo = file().changesTo(file().read().started());
        if (undo.isEmpty()) {
            return failed;
        }
        file().apply(undo, _ -> false);
        applied(events).forget();
        Postgres.Outcome outcome = server.postgres().start(timeout);
        if (outcome.done()) {
            String failure = "PostgreSQL did not start with the new " + names(undo)
                    + ", and is running with the previous values: " + failed.message();
            file().write(new ParameterFile.Ledger(file().read().original(), Map.of(), wanted().revision(), failure));
        }
        return outcome;
    }

    private static String names(List<Difference> changes) {
        return changes.stream().map(Difference::name).collect(Collectors.joining(", "));
    }
}
