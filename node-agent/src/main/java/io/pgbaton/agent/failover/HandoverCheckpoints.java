package io.pgbaton.agent.failover;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.health.ProcessActivity;
import io.pgbaton.agent.health.WorkMeter;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.ServerProcesses;
import io.pgbaton.contracts.report.WorkProgress;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Waits for the checkpoints of a switchover for as long as the checkpointer works, and reports them in heartbeats.
final class HandoverCheckpoints implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HandoverCheckpoints.class);
    private static final Duration LIMIT = Duration.ofHours(24);
    /// Clients dirty more pages during a checkpoint, so a longer one is repeated.
    private static final Duration SHORT = Duration.ofSeconds(3);

    private static final int MAX_CHECKPOINTS = 3;

    private final ServerContext server;
    private final WorkMeter meter;
    private final Thread sampler;

    HandoverCheckpoints(ServerContext server) {
        this.server = server;
        this.meter = server.observer().progress().begin(WorkProgress.Activity.CHECKPOINT);
        this.sampler = Thread.ofPlatform().daemon().name("checkpoint-progress").start(this::sample);
    }

    private void sample() {
        ProcessActivity checkpointer = new ProcessActivity(server.directory(), "checkpointer");
        while (!Thread.currentThread().isInterrupted()) {
            if (checkpointer.isBusy()) {
                meter.markActive();
            }
            Pause.millis(100);
        }
    }

    /// Runs checkpoints while clients can still work, so that the shutdown checkpoint has little to write.
    void runBeforeShutdown(BooleanSupplier stillRequested) {
        BooleanSupplier givenUp = () -> !stillRequested.getAsBoolean()
                || meter.isStalled(server.timeouts().shutdown());
        for (int round = 0; round < MAX_CHECKPOINTS && !givenUp.getAsBoolean(); round++) {
            long started = System.nanoTime();
            Thread request = Thread.ofPlatform().daemon().name("checkpoint").start(this::checkpoint);
            Pause.until(() -> !request.isAlive() || givenUp.getAsBoolean(), LIMIT, 2);
            if (System.nanoTime() - started < SHORT.toNanos()) {
                return;
            }
        }
    }

    private void checkpoint() {
        try {
            server.postgres().checkpoint(LIMIT);
        } catch (SQLException e) {
            LOG.info("Failed to run a checkpoint before the shutdown: {}", ServerContext.oneLine(e));
        }
    }

    /// Waits until the shutdown checkpoint is written, or has made no progress for `timeout`.
    void awaitShutdownCheckpoint(Duration timeout) {
        ServerProcesses processes = new ServerProcesses(server.directory());
        BooleanSupplier written = () -> server.directory()
                .control()
                .filter(file -> file.state().cleanlyShutDown())
                .isPresent();
        Pause.until(
                () -> written.getAsBoolean() || processes.postmaster().isEmpty() || meter.isStalled(timeout),
                LIMIT,
                20);
    }

    @Override
    public void close() {
        sampler.interrupt();
        meter.close();
    }
}
