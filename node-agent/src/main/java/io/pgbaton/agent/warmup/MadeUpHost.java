package io.pgbaton.agent.warmup;

import io.pgbaton.agent.lease.HostClock;
import io.pgbaton.agent.lease.LeaseRecord;
import io.pgbaton.agent.lease.LeaseStore;
import io.pgbaton.agent.lease.Standing;
import io.pgbaton.agent.lease.StandingStore;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.PrimaryPosition;
import java.util.Optional;

/// A simulated host with a manual clock and storage that discards every write.
final class MadeUpHost implements HostClock, LeaseStore {

    private long now = 1_000_000;

    void pass(long millis) {
        now += millis;
    }

    StandingStore standing() {
        return new StandingStore() {
            @Override
            public Standing read() {
                return Standing.NEW;
            }

            @Override
            public void write(Standing standing) {}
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
    public void keepView(ClusterView view) {}

    @Override
    public Optional<ClusterView> keptView() {
        return Optional.empty();
    }

    @Override
    public void keepPosition(PrimaryPosition position) {}

    @Override
    public Optional<PrimaryPosition> keptPosition() {
        return Optional.empty();
    }

    @Override
    public Term fencedByGuard() {
        return Term.NONE;
    }
}
