package io.pgbaton.agent.slots;

import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Objects;

/// Serves the slots of backup tools and subscribers. It sends no query if there are none.
public final class ConsumerSlots {
    private final ServerContext server;
    private final ClusterContext cluster;
    private final PermanentSlots permanent;
    private final SubscriberPositions subscribers;

    public ConsumerSlots(ServerContext server, ClusterContext cluster, ReplicationSlots local) {
        this.server = server;
        this.cluster = cluster;
        this.permanent = new PermanentSlots(server, cluster.decisions(), local);
        this.subscribers = new SubscriberPositions(server, local, cluster.events());
    }

    public void update() throws SQLException, IOException {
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
    }
}
