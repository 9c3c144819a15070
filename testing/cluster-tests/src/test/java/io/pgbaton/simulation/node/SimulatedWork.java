package io.pgbaton.simulation.node;

import io.pgbaton.contracts.report.WorkProgress;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.postgres.SimulatedPostgres;
import io.pgbaton.simulation.postgres.SimulatedReplay;
import io.pgbaton.simulation.runtime.Program;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs an agent's work whose duration depends on the amount of data, and provides the progress for its heartbeats.
final class SimulatedWork {

    private static final long MILLION = 1_000_000L;
    private static final long STEPS_PER_SECOND = 10;

    private final AgentEnvironment env;
    private final Program program;
    private @Nullable WorkProgress action;

    SimulatedWork(AgentEnvironment env, Program program) {
        this.env = env;
        this.program = program;
    }

    /// Processes `bytes` at the disk's speed while `continues` is true. `ended` receives whether it completed.
    void run(WorkProgress.Activity activity, long bytes, BooleanSupplier continues, Consumer<Boolean> ended) {
        step(new WorkProgress(activity.key(), 0, bytes, 0, 0), continues, ended);
    }

    private void step(WorkProgress progress, BooleanSupplier continues, Consumer<Boolean> ended) {
        long speed = env.host().disk().bytesPerSecond;
        long done = progress.doneBytes() + speed / STEPS_PER_SECOND;
        boolean complete = done >= progress.totalBytes();
        if (complete || !continues.getAsBoolean()) {
            action = null;
            ended.accept(complete);
            return;
        }
        WorkProgress next = new WorkProgress(progress.activity(), done, progress.totalBytes(), speed, 0);
        action = next;
        program.after(1_000 * MILLION / STEPS_PER_SECOND, () -> step(next, continues, ended));
    }

    /// Reports `activity` as advancing for `nanos`.
    void runFor(WorkProgress.Activity activity, long nanos, Runnable ended) {
        action = new WorkProgress(activity.key(), 0, 0, 0, 0);
        program.after(nanos, () -> {
            action = null;
            ended.run();
        });
    }

    boolean isRunning() {
        return action != null;
    }

    /// Returns the progress of the agent's work, or else that of a server that is replaying its local WAL.
    @Nullable
    WorkProgress progress() {
        if (env.world().mutations().has(Mutation.PROGRESS_NOT_REPORTED)) {
            return null;
        }
        SimulatedPostgres server = env.host().server();
        SimulatedReplay replay = server.replay();
        if (action != null && action.is(WorkProgress.Activity.CLONE)) {
            // a heartbeat reports a clone in another field
            return null;
        }
        if (action != null || server.receiver().streams() || !replay.isRunning() || !replay.hasBacklog()) {
            return action;
        }
        return new WorkProgress(
                WorkProgress.Activity.REPLAY.key(),
                replay.position(),
                server.files().wal.end(),
                0,
                replay.idleNanos() / MILLION);
    }
}
