package io.pgbaton.agent.report;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.Observer;
import java.time.Duration;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Observes the server once per interval, publishes a heartbeat and signals changes.
public record ObservationLoop(
        Observer observer,
        HeartbeatPublisher heartbeats,
        ServerEvents serverEvents,
        Duration interval,
        Runnable onChange)
        implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(ObservationLoop.class);

    @Override
    public void run() {
        long next = System.nanoTime();
        while (!Thread.currentThread().isInterrupted()) {
            observe();
            next = Math.max(next + interval.toNanos(), System.nanoTime());
            Pause.millis(Math.max(1, (next - System.nanoTime()) / 1_000_000));
        }
    }

    private void observe() {
        try {
            Observation before = observer.last();
            Observation observation = observer.observe();
            heartbeats.publishIfDue();
            if (observation.differsFrom(before) || !Objects.equals(observation.generation(), before.generation())) {
                onChange.run();
            }
            serverEvents.publish(observation, System.nanoTime() / 1_000_000);
        } catch (RuntimeException e) {
            LOG.error("Failed to check the state of PostgreSQL: {}", e.toString());
        }
    }
}
