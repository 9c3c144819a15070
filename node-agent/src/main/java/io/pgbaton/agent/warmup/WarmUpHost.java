package io.pgbaton.agent.warmup;

import io.pgbaton.agent.lease.HostClock;
import io.pgbaton.agent.lease.LeaseRecord;
import io.pgbaton.agent.lease.LeaseStore;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.agent.lease.NodeStateStore;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.PrimaryPosition;
import java.util.Optional;

/// A simulated host with a manual clock and storage that discards every write.
final class WarmUpHost implements HostClock, LeaseStore {

    private long now = 1_000_000;

    void advance(long millis) {
        now += millis;
    }

    NodeStateStore stateStore() {
        return new NodeStateStore() {
            @Override
            public NodeState read() {
                return NodeState.NEW;
            }

            @Override
            public void write(NodeState state) {}
        };
    }

    @Override
    public String boot() {
        return "rehearsal";
    }

    @Override
    public long floor() {
        return now;
    }

    @Override
    public long ceiling() {
        return now;
    }

    @Override
    public Optional<String> read() {
        return Optional.empty();
    }

    @Override
    public void write(LeaseRecord lease) {}

    @Override
    public void remove() {}

    @Override
    public void storeView(ClusterView view) {}

    @Override
    public Optional<ClusterView> storedView() {
        return Optional.empty();
    }

    @Override
    public void storePosition(PrimaryPosition position) {}

    @Override
    public Optional<PrimaryPosition> storedPosition() {
        return Optional.empty();
    }

    @Override
    public Term fencedByGuard() {
        return Term.NONE;
    }
}
