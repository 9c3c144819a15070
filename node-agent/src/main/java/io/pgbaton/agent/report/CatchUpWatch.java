package io.pgbaton.agent.report;

import io.pgbaton.agent.concurrent.LogThrottle;
import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.decide.CatchUp;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.agent.state.StateDirectory;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Removes the mark of a replaced data directory when it has caught up with the primary (rule E2).
public final class CatchUpWatch implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(CatchUpWatch.class);

    private final StateDirectory state;
    private final LeaseState leases;
    private final HeartbeatPublisher heartbeats;
    private final CatchUp catchUp = new CatchUp();
    private final LogThrottle warnings = new LogThrottle();

    public CatchUpWatch(StateDirectory state, LeaseState leases, HeartbeatPublisher heartbeats) {
        this.state = state;
        this.leases = leases;
        this.heartbeats = heartbeats;
    }

    @Override
    public void run() {
        while (!Thread.currentThread().isInterrupted()) {
            try {
                if (catchUp.isComplete(heartbeats.last(), leases.facts().takeFreshPosition())) {
                    state.markProven();
                }
            } catch (IOException e) {
                if (warnings.isDue()) {
                    LOG.warn("Failed to record that this standby has caught up: {}", e.toString());
                }
            }
            Pause.millis(leases.rules().heartbeat());
        }
    }
}
