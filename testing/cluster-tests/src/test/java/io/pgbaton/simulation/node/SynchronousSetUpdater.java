package io.pgbaton.simulation.node;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.faults.Mutations;
import io.pgbaton.simulation.postgres.SimulatedPostgres;
import io.pgbaton.simulation.postgres.Wal;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Applies the view's synchronous set as the production agent does (rules F5, S3). The agent reports a view version
/// only when the server uses the set and enough of its standbys have all earlier WAL.
final class SynchronousSetUpdater {

    private final SimulatedPostgres server;
    private final Mutations mutations;
    private ClusterPolicy.@Nullable Synchronous configured;
    private ClusterPolicy.@Nullable Synchronous active;
    private @Nullable Wal end;

    SynchronousSetUpdater(SimulatedPostgres server, Mutations mutations) {
        this.server = server;
        this.mutations = mutations;
    }

    /// Called on a primary, and repeated until it returns true.
    boolean isActive(ClusterView view) {
        Optional<ClusterPolicy.Synchronous> wanted = view.policy().commitsWaitFor();
        if (wanted.isEmpty() || wanted.get().equals(active)) {
            return true;
        }
        if (!server.isUp()
                || !server.program().isRunning()
                || (mutations.has(Mutation.TARGET_STAYS_ASYNCHRONOUS)
                        && view.policy().managedState().hasWork())) {
            return false;
        }
        configure(wanted.get());
        boolean met = mutations.has(Mutation.QUORUM_UNPROVEN) || isProven(wanted.get(), view);
        if (met) {
            active = wanted.get();
        }
        return met;
    }

    private boolean isProven(ClusterPolicy.Synchronous wanted, ClusterView view) {
        if (!server.commits().uses(wanted)) {
            return false;
        }
        if (end == null) {
            end = server.files().wal;
        }
        return wanted.standbys().stream().anyMatch(view::isPrimary)
                || server.commits().countHaving(wanted, end) >= wanted.required();
    }

    /// Called on a primary. Restores the set that this agent configured.
    void revertManualChange() {
        if (configured != null && server.isWritable() && !mutations.has(Mutation.MANUAL_SET_KEPT)) {
            configure(configured);
        }
    }

    /// Configures a standby or candidate, so that its first commit as primary is already synchronous.
    void prepare(ClusterView view) {
        active = null;
        view.policy().commitsWaitFor().ifPresent(this::configure);
    }

    boolean isPrepared(ClusterView view) {
        return view.policy()
                .commitsWaitFor()
                .filter(wanted -> !server.commits().uses(wanted))
                .isEmpty();
    }

    private void configure(ClusterPolicy.Synchronous wanted) {
        if (!wanted.equals(configured) || !wanted.equals(server.files().commitsWaitFor)) {
            configured = wanted;
            active = null;
            end = null;
            server.commits().waitFor(wanted);
        }
    }
}
