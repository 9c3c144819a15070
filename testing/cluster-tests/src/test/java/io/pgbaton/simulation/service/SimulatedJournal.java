package io.pgbaton.simulation.service;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.failover.run.Journal;
import io.pgbaton.simulation.kafka.KafkaLink;
import io.pgbaton.simulation.kafka.Transaction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Writes one owner's decisions. Each batch is a transaction of three steps, any of which may be the last: begin
/// with the records, commit, and receive the response.
final class SimulatedJournal implements Journal {

    private static final long TIMEOUT = 2_000_000_000L;

    private final KafkaLink link;
    private final Fenced fenced;
    private final Queue<Outcome> outcomes = new ArrayDeque<>();
    private int epoch;
    private int batches;
    private int settled;
    private @Nullable Consumer<NodeId> onSuspended;

    /// Called when another service has taken over the partition.
    interface Fenced {
        void run();
    }

    SimulatedJournal(KafkaLink link, int epoch, Fenced fenced) {
        this.link = link;
        this.epoch = epoch;
        this.fenced = fenced;
    }

    void suspendAtPromotion(Consumer<NodeId> chosen) {
        onSuspended = chosen;
    }

    /// The broker's response to the records of a transaction. `transaction` is empty if the producer was fenced.
    private record Begun(Optional<Transaction> transaction) {}

    @Override
    public void write(int partition, List<Entry> batch) {
        int number = ++batches;
        List<Decision> decisions = new ArrayList<>();
        List<ClusterEvent> events = new ArrayList<>();
        batch.forEach(entry -> {
            decisions.addAll(entry.decisions());
            events.addAll(entry.events());
        });
        for (Decision decision : decisions) {
            if (onSuspended != null && decision instanceof Decision.Promote promote) {
                link.program().stop();
                onSuspended.accept(promote.node());
                onSuspended = null;
            }
        }
        link.program()
                .then(() -> link.deliver(
                        () -> new Begun(Optional.ofNullable(link.kafka().begin(epoch, decisions))),
                        TIMEOUT,
                        begun -> commit(partition, number, begun, events)));
        link.program().after(TIMEOUT, () -> onTimeout(partition, number));
    }

    private void commit(int partition, int number, Begun begun, List<ClusterEvent> events) {
        if (number <= settled) {
            return;
        }
        if (begun.transaction().isEmpty()) {
            fenced.run();
            return;
        }
        Transaction transaction = begun.transaction().get();
        link.program()
                .then(() -> link.deliver(
                        () -> link.kafka().commit(transaction, events),
                        TIMEOUT,
                        end -> stored(partition, number, end)));
    }

    private void stored(int partition, int number, int end) {
        if (number > settled) {
            if (end == 0) {
                fenced.run();
            } else {
                settled = number;
                outcomes.add(new Stored(partition, end));
            }
        }
    }

    /// The outcome is unknown. Reinitializing the producer aborts any open transaction and settles it.
    private void onTimeout(int partition, int number) {
        if (number <= settled) {
            return;
        }
        if (link.kafka().isFenced(epoch)) {
            fenced.run();
            return;
        }
        link.request(link.kafka()::takeOver, next -> {
            if (number > settled) {
                settled = number;
                epoch = next;
                outcomes.add(new Uncertain(partition));
            }
        });
        link.program().after(TIMEOUT, () -> onTimeout(partition, number));
    }

    @Override
    public Optional<Outcome> outcome() {
        return Optional.ofNullable(outcomes.poll());
    }
}
