package io.pgbaton.failover.warmup;

import io.pgbaton.failover.run.Meters;
import io.pgbaton.failover.script.World;
import java.time.Duration;

/// A process that warms up and then runs one failover.
final class FirstFailover {

    static final String BEGINS = "first failover started";
    static final String OVER = "first failover finished";

    private FirstFailover() {}

    public static void main(String[] arguments) {
        Meters none = new Meters() {
            @Override
            public void decided(Duration latency) {}

            @Override
            public void dropped() {}
        };
        DecisionWarmUp.play(World.RULES, none);
        World world = World.ofNodes(3);
        System.out.println(BEGINS);
        world.get(1).crash();
        world.read(world.get(1).beat());
        boolean over = world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(10));
        System.out.println(OVER);
        if (!over) {
            System.exit(1);
        }
    }
}
