package io.pgbaton.failover.kafka;

import io.pgbaton.failover.run.Journal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import org.apache.kafka.common.errors.InterruptException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes decisions to Kafka in transactions. Each partition writes on a separate thread, so a slow transaction
/// delays only its own clusters.
public final class TransactionalJournal implements Journal, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionalJournal.class);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration WARM_UP_IDLE_TIME = Duration.ofMinutes(8);
    private static final Duration WARM_UP_CHECK_INTERVAL = Duration.ofSeconds(2);

    /// The failovers after a zone loss normally finish within this time.
    private static final Duration RECOVERY_TIME = Duration.ofSeconds(10);

    private final KafkaSettings settings;
    private final DeferredRecords backlog;
    private final Map<Integer, PartitionWriter> writers = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Queue<Outcome> outcomes = new ConcurrentLinkedQueue<>();
    private final Thread warmUpThread =
            Thread.ofPlatform().daemon().name("pgbaton-rehearsal").unstarted(this::warmUpPeriodically);
    private volatile long recoveredAtNanos = System.nanoTime();

    public TransactionalJournal(KafkaSettings settings, DeferredRecords backlog) {
        this.settings = settings;
        this.backlog = backlog;
        warmUpThread.start();
    }

    private void warmUpPeriodically() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                Thread.sleep(WARM_UP_CHECK_INTERVAL);
                warmUp();
            }
        } catch (InterruptedException | InterruptException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Starts to fence the previous owner of `partition` (rule O1). [#isOpen] returns true once that is done.
    /// An `urgent` writer then connects to its partition leaders while the takeover continues.
    public void open(int partition, boolean urgent) {
        PartitionWriter writer = new PartitionWriter(settings, partition, backlog);
        PartitionWriter before = writers.put(partition, writer);
        if (before != null) {
            closeAsync(before);
        }
        threads.execute(() -> {
            try {
                writer.open(backoff());
                if (urgent) {
                    writer.warmUp(WARM_UP_IDLE_TIME, backoff());
                }
            } catch (InterruptedException | InterruptException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    public boolean isOpen(int partition) {
        PartitionWriter writer = writers.get(partition);
        return writer != null && writer.isHealthy();
    }

    /// Whether another instance has taken the partition over since it was opened here.
    public boolean isFenced(int partition) {
        PartitionWriter writer = writers.get(partition);
        return writer != null && writer.isFenced();
    }

    /// Returns the last error of each partition whose most recent transaction failed.
    public Map<Integer, String> failures() {
        Map<Integer, String> failures = new TreeMap<>();
        writers.forEach((partition, writer) -> failures.put(partition, writer.failure()));
        failures.values().removeIf(String::isEmpty);
        return failures;
    }

    /// Releases the partition and discards the outcomes of its pending transactions.
    public void release(int partition) {
        PartitionWriter writer;
        synchronized (outcomes) {
            writer = writers.remove(partition);
            outcomes.removeIf(outcome -> outcome.partition() == partition);
        }
        if (writer != null) {
            closeAsync(writer);
        }
    }

    /// Closing may wait for a transaction in progress, and the decision thread must not.
    private void closeAsync(PartitionWriter writer) {
        writer.release();
        threads.execute(writer::close);
    }

    /// Warms up each idle writer in turn. The first transaction of a failover must find its connections open, even
    /// after months without one. Brokers close connections that are idle for ten minutes.
    void warmUp() throws InterruptedException {
        for (PartitionWriter writer : List.copyOf(writers.values())) {
            if (!isRecovering()) {
                writer.warmUp(WARM_UP_IDLE_TIME, backoff());
            }
        }
    }

    /// Makes every writer find its partition leaders and its transaction coordinator again after a broker has left
    /// or returned. A failover that follows then does not wait for requests to that broker to time out.
    /// Partitions that are not `urgent` reconnect one at a time, in a later periodic warm-up.
    public void reconnect(IntPredicate urgent) {
        recoveredAtNanos = System.nanoTime() + RECOVERY_TIME.toNanos();
        writers.values().forEach(PartitionWriter::requestWarmUp);
        writers.entrySet().stream()
                .filter(each -> urgent.test(each.getKey()))
                .map(Map.Entry::getValue)
                .filter(PartitionWriter::isHealthy)
                .forEach(writer -> threads.execute(() -> {
                    try {
                        writer.warmUp(Duration.ZERO, backoff());
                    } catch (InterruptedException | InterruptException _) {
                        Thread.currentThread().interrupt();
                    }
                }));
    }

    /// Whether [#reconnect] was called recently, so that connections that no cluster needs should wait.
    public boolean isRecovering() {
        return System.nanoTime() - recoveredAtNanos < 0;
    }

    private KafkaBackoff backoff() {
        return new KafkaBackoff(settings.bootstrapServers());
    }

    /// The caller has at most one batch per partition in progress, so each writer is used by one thread at a time.
    @Override
    public void write(int partition, List<Entry> batch) {
        PartitionWriter writer = writers.get(partition);
        if (writer == null) {
            return;
        }
        threads.execute(() -> {
            try {
                writer.write(batch, backoff()).ifPresent(outcome -> publish(writer, outcome));
            } catch (InterruptedException | InterruptException _) {
                // the service is stopping; closing the producer or the next owner ends the transaction
                Thread.currentThread().interrupt();
            }
        });
    }

    private void publish(PartitionWriter writer, Outcome outcome) {
        synchronized (outcomes) {
            if (writers.get(outcome.partition()) == writer) {
                outcomes.add(outcome);
            }
        }
    }

    @Override
    public Optional<Outcome> outcome() {
        return Optional.ofNullable(outcomes.poll());
    }

    @Override
    public void close() {
        writers.values().forEach(PartitionWriter::release);
        warmUpThread.interrupt();
        threads.shutdownNow();
        try {
            // a writer must not be closed while another thread uses it
            if (!threads.awaitTermination(SHUTDOWN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("Timed out waiting for a transaction at shutdown; the partition's next owner will end it");
                return;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        writers.values().forEach(PartitionWriter::close);
    }
}
