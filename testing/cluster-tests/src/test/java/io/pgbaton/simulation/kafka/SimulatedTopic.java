package io.pgbaton.simulation.kafka;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.signing.ReplayDetector;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One partition of a topic. A record may belong to a transaction, and readers see nothing after the first open
/// transaction.
public final class SimulatedTopic<R> {

    private final Topic topic;
    private final ClusterId cluster;
    private final InstantSource clock;
    private final List<Entry<R>> entries = new ArrayList<>();
    private final List<Runnable> waiting = new ArrayList<>();
    private int stable;
    private long signed;
    private int first;
    private int generation;

    SimulatedTopic(Topic topic, ClusterId cluster, InstantSource clock) {
        this.topic = topic;
        this.cluster = cluster;
        this.clock = clock;
    }

    /// `transaction` is null for a non-transactional record, and `written` is null for a transaction marker.
    private record Entry<R>(
            @Nullable SignedValue<R> written, @Nullable Transaction transaction, long millis) {}

    /// A record with its offset and the broker's append time.
    record Stored<R>(SignedValue<R> written, int offset, long millis) {}

    /// The records before `next`, where the reader continues. `generation` represents the topic ID.
    public record Batch<R>(List<Stored<R>> stored, int next, int generation) {

        /// Returns all records, without checking signatures.
        public List<R> records() {
            return stored.stream().map(each -> each.written().record()).toList();
        }
    }

    /// Appends a record signed by its authorized sender, and returns the offset after it.
    public int append(R record) {
        return add(sign(record), null);
    }

    int append(R record, Transaction transaction) {
        return add(sign(record), transaction);
    }

    private SignedValue<R> sign(R record) {
        return new SignedValue<>(record, signature(SignedValue.authorizedSender(record, cluster)));
    }

    private SignedValue.Signature signature(Identity signer) {
        return new SignedValue.Signature(signer, new ReplayDetector.Stamp(1, ++signed, clock.millis()));
    }

    /// Appends a record that is unsigned, or signed by `wrongSigner`, which is not authorized to send it.
    public void forge(R record, @Nullable Identity wrongSigner) {
        add(new SignedValue<>(record, wrongSigner == null ? null : signature(wrongSigner)), null);
    }

    /// Appends a copy of the record at `offset` with its signature, even if the original was not committed.
    public void copy(int offset) {
        SignedValue<R> found = entries.get(offset).written();
        if (found != null) {
            add(found, null);
        }
    }

    /// Returns the number of entries ever written.
    public int size() {
        return entries.size();
    }

    Topic topic() {
        return topic;
    }

    private int add(@Nullable SignedValue<R> written, @Nullable Transaction transaction) {
        entries.add(new Entry<>(written, transaction, clock.millis()));
        advance();
        return entries.size();
    }

    /// Appends the transaction marker, which releases the records that the transaction held back.
    public void ended(Transaction transaction) {
        add(null, transaction);
    }

    /// Everything written so far is gone, and the topic has a new ID.
    void lose() {
        first = entries.size();
        stable = first;
        generation++;
        add(null, null);
    }

    /// The first offset that was written within `age`.
    public int offsetWithin(Duration age) {
        int at = stable;
        while (at > first && entries.get(at - 1).millis() >= clock.millis() - age.toMillis()) {
            at--;
        }
        return at;
    }

    /// The age of the last record before the most recent gap of at least `gap`, if that gap ended within `within`
    /// or continues.
    public Optional<Duration> ageOfStall(Duration gap, Duration within) {
        long now = clock.millis();
        long next = now;
        for (int at = stable - 1; at >= first && now - next <= within.toMillis(); at--) {
            long written = entries.get(at).millis();
            if (next - written >= gap.toMillis()) {
                return Optional.of(Duration.ofMillis(now - written));
            }
            next = written;
        }
        return Optional.empty();
    }

    public int end() {
        return stable;
    }

    private void advance() {
        int before = stable;
        while (stable < entries.size() && isFinished(entries.get(stable).transaction())) {
            stable++;
        }
        if (stable > before) {
            List<Runnable> woken = List.copyOf(waiting);
            waiting.clear();
            woken.forEach(Runnable::run);
        }
    }

    private static boolean isFinished(@Nullable Transaction transaction) {
        return transaction == null || transaction.isOver();
    }

    /// Parks a fetch until new records are available.
    public void awaitMore(Runnable wake) {
        waiting.add(wake);
    }

    public Batch<R> from(int position, int maxRecords) {
        List<Stored<R>> found = new ArrayList<>();
        int at = Math.max(position, first);
        while (at < stable && found.size() < maxRecords) {
            Entry<R> entry = entries.get(at);
            if (entry.written() != null
                    && (entry.transaction() == null || entry.transaction().isCommitted())) {
                found.add(new Stored<>(entry.written(), at, entry.millis()));
            }
            at++;
        }
        return new Batch<>(found, at, generation);
    }
}
