package io.pgbaton.agent.slots;

import io.pgbaton.agent.concurrent.LogThrottle;
import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The thread that serves the slots of backup tools and subscribers. It sends no query if there are none.
public record ConsumerSlots(ServerContext server, ClusterContext cluster, ReplicationSlots local) implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(ConsumerSlots.class);

    @Override
    public void run() {
        PermanentSlots permanent = new PermanentSlots(server, cluster.decisions(), local);
        SubscriberPositions subscribers = new SubscriberPositions(server, local, cluster.events());
        LogThrottle warnings = new LogThrottle();
        while (!Thread.currentThread().isInterrupted()) {
            try {
                Observation last = server.observer().last();
                ServerStatus status = last.status();
                if (status != null
                        && cluster.decisions().isCaughtUp()
                        && !server.state().isDetached()) {
                    subscribers.check(status);
                    ClusterView view = cluster.decisions().log().view();
                    if (view.phase() instanceof Phase.Steady
                            && Objects.equals(last.systemId(), view.reign().systemId())) {
                        permanent.update(view);
                    }
                }
            } catch (SQLException | IOException e) {
                if (warnings.isDue()) {
                    LOG.warn(
                            "Failed to update the permanent and logical replication slots: {}",
                            ServerContext.oneLine(e));
                }
            }
            Pause.millis(1_000);
        }
    }
}
