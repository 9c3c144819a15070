package io.pgbaton.agent.parameters;

import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.InheritedSettings;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.StandbyMinimums;
import io.pgbaton.agent.readiness.ReadinessWatch;
import io.pgbaton.agent.report.Events;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.ClusterParameters;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.report.ParameterReport;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.vitals.ServerVitals;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies the view's parameters to the running server, and maintains the report that operations wait for.
public final class ParameterSync {

    private static final Logger LOG = LoggerFactory.getLogger(ParameterSync.class);

    private final ServerContext server;
    private final ReadinessWatch vitals;
    private final Events events;
    private final Runnable publish;
    private volatile @Nullable ParameterReport report;
    private @Nullable Inputs processed;

    /// The values whose change makes the report outdated. `edited` is the modification time of
    /// `postgresql.auto.conf`.
    private record Inputs(
            RequestId operation,
            int attempt,
            long revision,
            String serverStart,
            FileTime edited,
            List<String> pendingRestart) {}

    /// `publish` sends a heartbeat and then the node's description.
    public ParameterSync(ServerContext server, Events events, ReadinessWatch vitals, Runnable publish) {
        this.events = events;
        this.server = server;
        this.vitals = vitals;
        this.publish = publish;
    }

    public @Nullable ParameterReport report() {
        return report;
    }

    public void update() throws IOException, SQLException {
        ClusterView view = server.assignment().view();
        OperationTask task = view.policy().managedState().task();
        if (task != null && server.isManagedAndRunning()) {
            update(view, task);
        }
    }

    private void update(ClusterView view, OperationTask task) throws IOException, SQLException {
        Inputs inputs = new Inputs(
                task.operation().id(),
                task.attempt(),
                view.policy().managedState().parameters().revision(),
                serverStart(),
                server.directory().autoConf().lastModified(),
                current().map(ServerVitals::pendingRestart).orElse(List.of()));
        if (inputs.equals(processed)) {
            return;
        }
        ManagedParameters parameters = new ManagedParameters(server, view);
        parameters.releaseInherited();
        // The previous agent process may have stopped between its write and its reload.
        boolean needsReload = inputs.revision() > 0
                && (processed == null
                        || processed.revision() != inputs.revision()
                        || !parameters.outstanding().isEmpty());
        processed = null;
        clearPendingRestarts(parameters.outstanding(), inputs.pendingRestart());
        Optional<String> problem = parameters.apply(events, server::isManagedAndRunning);
        if (needsReload && problem.isEmpty()) {
            server.reloadAndWait();
        }
        boolean proposed =
                task.operation().action().changesParameters() && !task.stage().isFinished() && task.work() == null;
        Optional<String> rejection =
                proposed ? parameters.validate(task.operation(), "proposed-parameters") : Optional.empty();
        vitals.measure();
        Optional<ServerVitals> fresh = current();
        if (fresh.isPresent()) {
            List<Integer> limits = limitChanges(fresh.get());
            send(new ParameterReport(
                    inputs.serverStart(),
                    inputs.revision(),
                    problem.orElse(null),
                    inputs.operation(),
                    rejection.orElse(null),
                    fresh.get().pendingRestart(),
                    limits.stream().anyMatch(sign -> sign > 0),
                    limits.stream().anyMatch(sign -> sign < 0)));
            processed = inputs;
        }
    }

    private void send(ParameterReport next) {
        if (!next.equals(report)) {
            if (next.problem() != null) {
                LOG.warn("Revision {} of the cluster's parameters is not applied: {}", next.revision(), next.problem());
            }
            server.observer().observe();
            report = next;
            publish.run();
        }
    }

    /// PostgreSQL keeps `pending_restart` if the only line of a parameter is removed. Reloading the active value
    /// first clears it.
    private void clearPendingRestarts(List<ClusterParameters.Difference> changes, List<String> pending)
            throws IOException, SQLException {
        for (ClusterParameters.Difference change : changes) {
            if (change.to() == null && pending.contains(change.name())) {
                try (Connection connection = server.connect()) {
                    String active = Jdbc.setting(connection, change.name());
                    if (!active.equals(change.from())) {
                        server.directory().autoConf().set(Map.of(change.name(), active));
                        server.reloadAndWait();
                        // An idle session reads the files only at its next query.
                        vitals.measure();
                    }
                }
            }
        }
    }

    private Optional<ServerVitals> current() {
        return Optional.ofNullable(vitals.readiness()).map(Readiness::vitals);
    }

    /// Returns the PID and the start time, which are the first and third lines of the PID file.
    private String serverStart() throws IOException {
        List<String> lines =
                Files.readAllLines(server.directory().path().resolve("postmaster.pid"), StandardCharsets.ISO_8859_1);
        if (lines.size() < 3) {
            throw new IOException("postmaster.pid is incomplete");
        }
        return lines.get(0) + "@" + lines.get(2);
    }

    /// Compares the configured with the active value of each pending limit.
    private List<Integer> limitChanges(ServerVitals active) {
        InheritedSettings files = server.files();
        return StandbyMinimums.namesNotIn(server.config().server().ctlOptions()).stream()
                .filter(active.pendingRestart()::contains)
                .map(name -> Long.compare(
                        Long.parseLong(files.configured(name)),
                        Long.parseLong(active.settings().getOrDefault(name, "0"))))
                .toList();
    }
}
