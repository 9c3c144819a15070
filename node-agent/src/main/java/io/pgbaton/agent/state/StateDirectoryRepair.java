package io.pgbaton.agent.state;

import io.pgbaton.agent.concurrent.Pause;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Rewrites the state files if the state directory is emptied while the agent is running. Otherwise the next agent
/// would have a new installation ID (rule D2), and a primary would have to wait for it to take over.
public final class StateDirectoryRepair implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(StateDirectoryRepair.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final StateDirectory state;
    private final DurableNodeState nodeState;

    public StateDirectoryRepair(StateDirectory state, DurableNodeState nodeState) {
        this.state = state;
        this.nodeState = nodeState;
    }

    @Override
    public void run() {
        while (!Thread.currentThread().isInterrupted()) {
            Pause.millis(POLL_INTERVAL.toMillis());
            if (!state.isWhole() && !Thread.currentThread().isInterrupted()) {
                restore();
            }
        }
    }

    private void restore() {
        try {
            if (state.reclaim(nodeState::rewrite)) {
                LOG.warn("The state directory {} was emptied; restored its files from memory", state.path());
            }
        } catch (StateFileException | IOException e) {
            LOG.debug("Failed to restore the state directory {}: {}", state.path(), e.getMessage());
        }
    }
}
