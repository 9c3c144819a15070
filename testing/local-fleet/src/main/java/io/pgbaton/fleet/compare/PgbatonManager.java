package io.pgbaton.fleet.compare;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.client.ClientSetup;
import io.pgbaton.fleet.client.PgBouncer;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.run.Fleet;
import java.util.Optional;

/// pgbaton at its defaults. The agent of the last node, whose host is never lost, controls a PgBouncer.
record PgbatonManager(Fleet fleet, ClusterPlan cluster, FailoverApi failover) implements Manager {

    static PgbatonManager withPooler(Fleet fleet) {
        ClusterPlan cluster = fleet.plan().clusters().getFirst();
        // It stops with the fleet.
        PgBouncer _ = PgBouncer.startOn(fleet, cluster.nodes().getLast());
        return new PgbatonManager(fleet, cluster, new FailoverApi(fleet.login()));
    }

    @Override
    public String name() {
        return "pgbaton";
    }

    @Override
    public String haproxy() {
        return new ClientSetup(fleet).connectInfo("haproxy");
    }

    @Override
    public Optional<String> pooler() {
        return Optional.of("host=" + cluster.nodes().getLast().host() + " port="
                + fleet.plan().poolerPort());
    }

    @Override
    public void awaitReady() {
        failover.rearm(cluster);
    }

    @Override
    public void switchOver(NodePlan from, NodePlan to) {
        failover.submit(cluster.name(), new Request.Switchover(new NodeId(to.number())));
    }

    @Override
    public void boot(NodePlan node) {
        fleet.host(node).start();
    }
}
