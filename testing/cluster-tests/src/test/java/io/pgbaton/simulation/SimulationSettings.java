package io.pgbaton.simulation;

import io.pgbaton.agent.lease.LeaseRules;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.decide.state.SynchronousRules;
import io.pgbaton.simulation.faults.Mutation;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/// The configuration of a simulated cluster. `tracing` records a readable trace of its events.
public record SimulationSettings(
        int standbys,
        int services,
        long seed,
        Set<Mutation> mutations,
        boolean tracing,
        FailoverRules.Options options) {

    public static final Duration LEASE = Duration.ofSeconds(3);
    public static final Duration HEARTBEAT = Duration.ofMillis(500);
    public static final Duration GRACE = Duration.ofSeconds(30);
    public static final double DRIFT = 0.01;
    /// Clients write a kilobyte at a time.
    public static final long MAXIMUM_LAG = 400_000;

    private static final Duration ELECTION = Duration.ofMillis(500);
    private static final Duration PROMOTION = Duration.ofSeconds(10);
    private static final Duration SWITCHOVER = Duration.ofSeconds(20);
    private static final Duration TAIL_RESCUE = Duration.ofSeconds(2);

    /// Most walks have no flapping limit, so that they contain many failovers; every fifth seed has the default
    /// one.
    private static final FailoverRules.Options NO_FLAPPING_LIMIT = new FailoverRules.Options(Duration.ZERO, false);

    /// Even seeds restart a crashed primary whose WAL tail cannot be fetched (rule F5a). Half of the seeds use
    /// synchronous replication.
    public SimulationSettings(int standbys, int services, long seed, Set<Mutation> mutations, boolean tracing) {
        this(
                standbys,
                services,
                seed,
                mutations,
                tracing,
                (seed % 5 == 0 ? FailoverRules.Options.DEFAULT : NO_FLAPPING_LIMIT)
                        .with(onServerCrash(seed))
                        .with(synchronous(seed)));
    }

    private static FailoverRules.OnServerCrash onServerCrash(long seed) {
        return seed % 2 == 0 ? FailoverRules.OnServerCrash.RESTART : FailoverRules.OnServerCrash.PROMOTE;
    }

    private static SynchronousRules synchronous(long seed) {
        SynchronousRules.Mode mode = switch ((int) (seed % 8)) {
            case 3, 4 -> SynchronousRules.Mode.ON;
            case 5, 6 -> SynchronousRules.Mode.STRICT;
            default -> SynchronousRules.Mode.OFF;
        };
        return new SynchronousRules(new SynchronousRules.Rule(mode, 1), Map.of());
    }

    public LeaseRules leaseRules() {
        return LeaseRules.of(LEASE, HEARTBEAT);
    }

    public FailoverRules failoverRules() {
        Duration waited = mutations.contains(Mutation.WAIT_LESS) ? LEASE.dividedBy(3) : LEASE;
        return new FailoverRules(
                        waited,
                        DRIFT,
                        new FailoverRules.Timeouts(ELECTION, PROMOTION, SWITCHOVER, TAIL_RESCUE),
                        mutations.contains(Mutation.NO_LAG_LIMIT) ? Long.MAX_VALUE : MAXIMUM_LAG,
                        options)
                .withLeaseGrace(grace());
    }

    private Duration grace() {
        if (mutations.contains(Mutation.STANDALONE_UNKNOWN)) {
            return Duration.ZERO;
        }
        return mutations.contains(Mutation.GRACE_NOT_AWAITED) ? Duration.ofMillis(1) : GRACE;
    }
}
