package io.pgbaton.simulation.kafka;

import io.pgbaton.simulation.runtime.Network;
import io.pgbaton.simulation.runtime.Program;
import io.pgbaton.simulation.runtime.Scheduler;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// One process's connection to Kafka. Each request and each response can be delayed or lost.
public final class KafkaLink {

    private static final long RETRY = 60_000_000L;

    private final Scheduler scheduler;
    private final Network network;
    private final SimulatedKafka kafka;
    private final String address;
    private final Program program;

    public KafkaLink(Scheduler scheduler, Network network, SimulatedKafka kafka, String address, Program program) {
        this.scheduler = scheduler;
        this.network = network;
        this.kafka = kafka;
        this.address = address;
        this.program = program;
    }

    public SimulatedKafka kafka() {
        return kafka;
    }

    public Program program() {
        return program;
    }

    /// Sends one request without retries. `done` receives the response if it arrives.
    public <T> void request(Supplier<T> operation, Consumer<T> done) {
        network.sendOnce(address, SimulatedKafka.ADDRESS, () -> {
            if (kafka.isUp()) {
                T response = operation.get();
                network.sendOnce(SimulatedKafka.ADDRESS, address, program.callback(() -> done.accept(response)));
            }
        });
    }

    /// Simulates an idempotent producer: retries until `timeout`, takes effect at most once, and is acknowledged if
    /// a response arrives in time.
    public <T> void deliver(Supplier<T> operation, long timeout, Consumer<T> acknowledged) {
        new Delivery<>(operation, program.clock().nanos() + timeout, acknowledged).attempt();
    }

    private final class Delivery<T> {
        private final Supplier<T> effect;
        private final long deadline;
        private final Consumer<T> acknowledged;
        private boolean applied;
        private boolean finished;
        private T response;

        @SuppressWarnings("NullAway.Init") // the response is read only after the operation was applied
        Delivery(Supplier<T> effect, long deadline, Consumer<T> acknowledged) {
            this.effect = effect;
            this.deadline = deadline;
            this.acknowledged = acknowledged;
        }

        void attempt() {
            if (finished || program.clock().nanos() >= deadline) {
                return;
            }
            request(this::apply, this::done);
            program.after(RETRY, this::attempt);
        }

        private T apply() {
            if (!applied) {
                applied = true;
                response = effect.get();
            }
            return response;
        }

        private void done(T value) {
            if (!finished) {
                finished = true;
                acknowledged.accept(value);
            }
        }
    }

    /// Sends a fetch that waits at the broker until records are available.
    <R> void fetch(SimulatedTopic<R> topic, int position, int maxRecords, Consumer<SimulatedTopic.Batch<R>> arrived) {
        network.sendOnce(
                address, SimulatedKafka.ADDRESS, () -> respondWhenAvailable(topic, position, maxRecords, arrived));
    }

    private <R> void respondWhenAvailable(
            SimulatedTopic<R> topic, int position, int maxRecords, Consumer<SimulatedTopic.Batch<R>> arrived) {
        if (!kafka.isUp()) {
            return;
        }
        if (topic.end() > position) {
            SimulatedTopic.Batch<R> batch = topic.from(position, maxRecords);
            network.sendOnce(SimulatedKafka.ADDRESS, address, program.callback(() -> arrived.accept(batch)));
        } else {
            topic.awaitMore(() -> scheduler.after(0, () -> respondWhenAvailable(topic, position, maxRecords, arrived)));
        }
    }
}
