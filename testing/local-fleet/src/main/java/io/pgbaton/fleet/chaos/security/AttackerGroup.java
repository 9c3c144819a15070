package io.pgbaton.fleet.chaos.security;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.kafka.CommittedReader;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.TestDirectories;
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
final class AttackerGroup implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    /// The topics that the failover service consumes, and on which it therefore rejects forged records.
    private static final Set<Topic> CONSUMED_TOPICS = Set.of(Topic.HEARTBEATS, Topic.DECISIONS, Topic.REQUESTS);
    /// The last two attackers have no certificate from the fleet's CA and cannot connect.
    private static final int UNAUTHENTICATED_COUNT = 2;

    private final Fleet fleet;
    private final Path scratch;
    private final List<Attacker> attackers;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Instant startedAt = Instant.now();
    private final long refusedBefore;
    private final List<Attacker.Outcome> outcomes = new ArrayList<>();
    private volatile boolean closed;

    private AttackerGroup(Fleet fleet, NodePlan compromisedStandby) {
        this.fleet = fleet;
        this.scratch = TestDirectories.create(fleet.folder().root().resolve("attackers"));
        this.attackers = Attacker.all(fleet, compromisedStandby, scratch);
        this.refusedBefore = new FailoverApi(fleet.login()).refusedRecords();
    }

    /// Creates the attackers, one of which uses the credentials of `compromisedStandby`.
    static AttackerGroup on(Fleet fleet, NodePlan compromisedStandby) {
        return new AttackerGroup(fleet, compromisedStandby);
    }

    /// Returns when every attacker has written all records or was refused.
    void write(List<ForgedRecord> records, Testbed testbed) {
        List<Future<Attacker.Outcome>> writing = attackers.stream()
                .map(attacker -> threads.submit(() -> attacker.write(records)))
                .toList();
        for (Future<Attacker.Outcome> future : writing) {
            Attacker.Outcome outcome = join(future);
            outcomes.add(outcome);
            testbed.note(outcome.name() + ": " + outcome.acceptedCount() + " records accepted by Kafka, "
                    + outcome.refused() + " refused");
        }
        outcomes.stream()
                .skip(outcomes.size() - UNAUTHENTICATED_COUNT)
                .forEach(outcome -> testbed.check(
                        outcome.acceptedCount() == 0,
                        outcome.name() + " wrote " + outcome.acceptedCount() + " records"));
    }

    /// Makes the attackers that can connect write all records every second, until this group is closed.
    void keepWriting(List<ForgedRecord> records) {
        attackers.stream()
                .limit(attackers.size() - UNAUTHENTICATED_COUNT)
                .forEach(attacker -> threads.execute(() -> {
                    while (!closed) {
                        attacker.write(records);
                        Deadline.in(PAUSE).await(() -> closed);
                    }
                }));
    }

    /// Checks that no attacker can take partitions from the failover service or block its transactions.
    void expectNoOwnership(Testbed testbed) {
        List<Future<List<String>>> attempts = attackers.stream()
                .limit(attackers.size() - UNAUTHENTICATED_COUNT)
                .map(attacker -> threads.submit(() -> new FailoverBlockingAttempt(attacker).successes()))
                .toList();
        attempts.forEach(future -> join(future).forEach(achieved -> testbed.fail(achieved)));
    }

    /// Checks that the failover service counted every forged record that it consumed.
    void expectCounted(Testbed testbed) {
        int written = outcomes.stream()
                .flatMap(outcome -> outcome.accepted().entrySet().stream())
                .filter(taken -> CONSUMED_TOPICS.contains(taken.getKey()))
                .mapToInt(java.util.Map.Entry::getValue)
                .sum();
        FailoverApi failover = new FailoverApi(fleet.login());
        boolean counted = Deadline.in(TIMEOUT).await(() -> failover.refusedRecords() - refusedBefore >= written);
        testbed.check(
                counted,
                written + " forged records were written, but the failover service counted "
                        + (failover.refusedRecords() - refusedBefore));
    }

    /// Checks that an event reports the rejected records.
    void expectRefusalEvent(Testbed testbed) {
        testbed.check(
                Deadline.in(TIMEOUT).await(() -> refusals().findAny().isPresent()),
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
                    .filter(event -> event.at().isAfter(startedAt));
        }
    }

    private static <T> T join(Future<T> work) {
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
        closed = true;
        threads.close();
        TestDirectories.delete(scratch);
    }
}
