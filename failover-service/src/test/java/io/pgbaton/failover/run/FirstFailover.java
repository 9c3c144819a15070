package io.pgbaton.failover.run;

import io.pgbaton.failover.script.World;
import java.time.Duration;

/// A process that warms up and then runs one failover.
final class FirstFailover {

    static final String START_MARKER = "first failover started";
    static final String END_MARKER = "first failover finished";

    private FirstFailover() {}

    public static void main(String[] arguments) {

        DecisionWarmUp.simulate(World.RULES, Meters.NONE);
        World world = World.ofNodes(3);
        System.out.println(START_MARKER);
        world.get(1).crash();
        world.read(world.get(1).beat());
        boolean completed = world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(10));
        System.out.println(END_MARKER);
        if (!completed) {
            System.exit(1);
        }
    }
}
