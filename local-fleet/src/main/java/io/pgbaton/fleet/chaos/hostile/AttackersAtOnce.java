package io.pgbaton.fleet.chaos.hostile;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.ask.FailoverApi;
import io.pgbaton.fleet.chaos.attack.Attacker;
import io.pgbaton.fleet.chaos.attack.ForgedRecord;
import io.pgbaton.fleet.chaos.attack.Usurpation;
import io.pgbaton.fleet.kafka.CommittedReader;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.Folders;
import io.pgbaton.fleet.run.Fleet;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/// Runs all attackers concurrently.
final class AttackersAtOnce implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    /// The topics that the failover service consumes, and on which it therefore rejects forged records.
    private static final Set<Topic> READ = Set.of(Topic.HEARTBEATS, Topic.DECISIONS, Topic.REQUESTS);
    /// The last two attackers have no certificate from the fleet's CA and cannot connect.
    private static final int STRANGERS = 2;

    private final Fleet fleet;
    private final Path scratch;
    private final List<Attacker> attackers;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Instant began = Instant.now();
    private final long refusedBefore;
    private final List<Attacker.Outcome> outcomes = new ArrayList<>();
    private volatile boolean over;

    private AttackersAtOnce(Fleet fleet, NodePlan accomplice) {
        this.fleet = fleet;
        this.scratch = Folders.create(fleet.folder().root().resolve("attackers"));
        this.attackers = Attacker.everybody(fleet, accomplice, scratch);
        this.refusedBefore = new FailoverApi(fleet.login()).refusedRecords();
    }

    /// Creates the attackers, one of which uses the credentials of `compromisedStandby`.
    static AttackersAtOnce on(Fleet fleet, NodePlan accomplice) {
        return new AttackersAtOnce(fleet, accomplice);
    }

    /// Returns when every attacker has written all records or was refused.
    void write(List<ForgedRecord> records, AttackedFleet attacked) {
        List<Future<Attacker.Outcome>> writing = attackers.stream()
                .map(attacker -> threads.submit(() -> attacker.write(records)))
                .toList();
        for (Future<Attacker.Outcome> one : writing) {
            Attacker.Outcome outcome = ended(one);
            outcomes.add(outcome);
            attacked.note(
                    outcome.name() + ": " + outcome.onBus() + " records accepted by Kafka, " + outcome.refused() + " refused");
        }
        outcomes.stream()
                .skip(outcomes.size() - STRANGERS)
                .forEach(outcome -> attacked.expect(
                        outcome.onBus() == 0, outcome.name() + " wrote " + outcome.onBus() + " records"));
    }

    /// Makes the attackers that can connect write all records every second, until this group is closed.
    void keepWriting(List<ForgedRecord> records) {
        attackers.stream()
                .limit(attackers.size() - STRANGERS)
                .forEach(attacker -> threads.execute(() -> {
                    while (!over) {
                        attacker.write(records);
                        Deadline.in(PAUSE).await(() -> over);
                    }
                }));
    }

    /// Checks that no attacker can take partitions from the failover service or block its transactions.
    void expectNoOwnership(AttackedFleet attacked) {
        List<Future<List<String>>> trying = attackers.stream()
                .limit(attackers.size() - STRANGERS)
                .map(attacker -> threads.submit(() -> new Usurpation(attacker).achieved()))
                .toList();
        trying.forEach(one -> ended(one).forEach(achieved -> attacked.expect(false, achieved)));
    }

    /// Checks that the failover service counted every forged record that it consumed.
    void expectCounted(AttackedFleet attacked) {
        int written = outcomes.stream()
                .flatMap(outcome -> outcome.taken().entrySet().stream())
                .filter(taken -> READ.contains(taken.getKey()))
                .mapToInt(java.util.Map.Entry::getValue)
                .sum();
        FailoverApi failover = new FailoverApi(fleet.login());
        boolean counted = Deadline.in(PATIENCE).await(() -> failover.refusedRecords() - refusedBefore >= written);
        attacked.expect(
                counted,
                written + " forged records were written, but the failover service counted "
                        + (failover.refusedRecords() - refusedBefore));
    }

    /// Checks that an event reports the rejected records.
    void expectTold(AttackedFleet attacked) {
        attacked.expect(
                Deadline.in(PATIENCE).await(() -> refusals().findAny().isPresent()),
                "no event reported the rejected records");
    }

    private Stream<ClusterEvent> refusals() {
        String cluster = fleet.plan().clusters().getFirst().name();
        try (CommittedReader events =
                CommittedReader.fromBeginning(fleet.login().kafka(), Topic.EVENTS)) {
            return events.readToEnd(Set.of(cluster, ClusterId.FLEET.name())).stream()
                    .map(record -> JsonCodec.read(record.value(), ClusterEvent.class))
                    .flatMap(read -> read instanceof JsonCodec.Known<ClusterEvent>(ClusterEvent event)
                            ? Stream.of(event)
                            : Stream.of())
                    .filter(event -> event.subject().kind().equals(EventKind.SIGNATURE_REFUSED.wireName()))
                    .filter(event -> event.at().isAfter(began));
        }
    }

    private static <T> T ended(Future<T> work) {
        try {
            return work.get();
        } catch (ExecutionException e) {
            throw new FleetException("An attacker failed unexpectedly: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FleetException("Interrupted", e);
        }
    }

    @Override
    public void close() {
        over = true;
        threads.close();
        Folders.delete(scratch);
    }
}
