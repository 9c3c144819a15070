package io.pgbaton.simulation.bus;

import io.pgbaton.simulation.network.Network;
import io.pgbaton.simulation.time.Program;
import io.pgbaton.simulation.time.Scheduler;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// One process's connection to Kafka. Each request and each response can be delayed or lost.
public final class BusLink {

    private static final long RETRY = 60_000_000L;

    private final Scheduler scheduler;
    private final Network network;
    private final SimulatedBus bus;
    private final String place;
    private final Program program;

    public BusLink(Scheduler scheduler, Network network, SimulatedBus bus, String place, Program program) {
        this.scheduler = scheduler;
        this.network = network;
        this.bus = bus;
        this.place = place;
        this.program = program;
    }

    public SimulatedBus bus() {
        return bus;
    }

    public Program program() {
        return program;
    }

    /// Sends one request without retries. `done` receives the response if it arrives.
    public <T> void ask(Supplier<T> atTheBus, Consumer<T> done) {
        network.sendOnce(place, SimulatedBus.PLACE, () -> {
            if (bus.isUp()) {
                T answer = atTheBus.get();
                network.sendOnce(SimulatedBus.PLACE, place, program.taking(() -> done.accept(answer)));
            }
        });
    }

    /// Simulates an idempotent producer: retries until `timeout`, takes effect at most once, and is acknowledged if
    /// a response arrives in time.
    public <T> void deliver(Supplier<T> atTheBus, long patience, Consumer<T> acknowledged) {
        new Delivery<>(atTheBus, program.clock().nanos() + patience, acknowledged).attempt();
    }

    private final class Delivery<T> {
        private final Supplier<T> effect;
        private final long deadline;
        private final Consumer<T> acknowledged;
        private boolean landed;
        private boolean over;
        private T answer;

        @SuppressWarnings("NullAway.Init") // the response is read only after the operation was applied
        Delivery(Supplier<T> effect, long deadline, Consumer<T> acknowledged) {
            this.effect = effect;
            this.deadline = deadline;
            this.acknowledged = acknowledged;
        }

        void attempt() {
            if (over || program.clock().nanos() >= deadline) {
                return;
            }
            ask(this::land, this::done);
            program.after(RETRY, this::attempt);
        }

        private T land() {
            if (!landed) {
                landed = true;
                answer = effect.get();
            }
            return answer;
        }

        private void done(T value) {
            if (!over) {
                over = true;
                acknowledged.accept(value);
            }
        }
    }

    /// Sends a fetch that waits at the broker until records are available.
    <R> void fetch(SimulatedTopic<R> topic, int position, int most, Consumer<SimulatedTopic.Batch<R>> arrived) {
        network.sendOnce(place, SimulatedBus.PLACE, () -> answerWhenThereIs(topic, position, most, arrived));
    }

    private <R> void answerWhenThereIs(
            SimulatedTopic<R> topic, int position, int most, Consumer<SimulatedTopic.Batch<R>> arrived) {
        if (!bus.isUp()) {
            return;
        }
        if (topic.end() > position) {
            SimulatedTopic.Batch<R> batch = topic.from(position, most);
            network.sendOnce(SimulatedBus.PLACE, place, program.taking(() -> arrived.accept(batch)));
        } else {
            topic.awaitMore(() -> scheduler.after(0, () -> answerWhenThereIs(topic, position, most, arrived)));
        }
    }
}
