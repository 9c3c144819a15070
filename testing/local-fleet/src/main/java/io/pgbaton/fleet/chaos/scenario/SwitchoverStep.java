package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.run.FaultTarget;
import java.util.function.Consumer;

/// A switchover step at which a fault can be injected. A step lasts about 100 ms, so the uninvolved standby is used
/// to stall it until the fault has been injected.
enum SwitchoverStep {
    /// The primary is shutting down and waits for the last standby to receive its WAL.
    STOPPING(Phase.Stopping.class),
    /// The primary has released its term, and the failover service waits for the last standby's position.
    ELECTING(Phase.Freezing.class),
    /// The promotion has been decided. This step cannot be stalled, so the fault is injected as soon as the
    /// decision is in the decision log.
    PROMOTING(Phase.Promoting.class),
    /// The new primary is active, and the old primary is rejoining.
    RETURNING(Phase.Steady.class);

    private final Class<? extends Phase> phase;

    SwitchoverStep(Class<? extends Phase> phase) {
        this.phase = phase;
    }

    /// Runs `begin`, and injects `fault` when the switchover reaches this step.
    void inject(Testbed testbed, Runnable begin, Consumer<Testbed> fault) {
        stall(testbed);
        try {
            testbed.kafka()
                    .awaitPhase(phase, this == ELECTING ? () -> isolateSiblingDuringShutdown(testbed, begin) : begin);
            awaitStep(testbed);
            fault.accept(testbed);
        } finally {
            release(testbed);
        }
    }

    private void stall(Testbed testbed) {
        if (this == STOPPING) {
            testbed.host(sibling(testbed)).hang(FaultTarget.RECEIVER);
        }
    }

    /// An earlier partition would stall the inspection instead, and the election would not wait for a silent node.
    private static void isolateSiblingDuringShutdown(Testbed testbed, Runnable begin) {
        STOPPING.inject(
                testbed,
                begin,
                _ -> testbed.partitions().between(testbed.netHost(sibling(testbed)), testbed.brokerHosts()));
    }

    private void awaitStep(Testbed testbed) {
        if (this == STOPPING) {
            testbed.await("the primary to begin its shutdown", () -> !testbed.accepts(testbed.primary()));
        }
    }

    private void release(Testbed testbed) {
        switch (this) {
            case STOPPING -> testbed.host(sibling(testbed)).resume();
            case ELECTING -> testbed.partitions().heal();
            case PROMOTING, RETURNING -> {}
        }
    }

    /// Returns the standby to promote.
    static NodePlan target(Testbed testbed) {
        return testbed.standbys().getFirst();
    }

    /// Returns the other standby.
    static NodePlan sibling(Testbed testbed) {
        return testbed.standbys().getLast();
    }
}
