package io.pgbaton.failover.run;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.CloudEvents;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.Marker;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.request.Request;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// An in-memory replacement for Kafka with one partition. Records are serialized and parsed as in production.
final class InMemoryKafka implements RecordSource, Journal, MarkerSender {

    private final List<WarmUpAgent> agents;
    private final Deque<Inbound> waiting = new ArrayDeque<>();
    private final Deque<Outcome> outcomes = new ArrayDeque<>();
    private Instant now = Instant.EPOCH;
    private long end;
    private long readTo;
    private long markers;

    InMemoryKafka(List<WarmUpAgent> agents) {
        this.agents = List.copyOf(agents);
    }

    void at(Instant instant) {
        now = instant;
    }

    void publish(Report report) {
        if (roundTrip(JsonCodec.write(report), Report.class) instanceof Report read) {
            waiting.add(new Inbound.ReportIn(0, read));
        }
    }

    void submit(Request request) {
        waiting.add(new Inbound.RequestIn(0, request));
    }

    /// Appends the agents' claims to the decision log.
    void appendClaims() {
        agents.forEach(agent -> agent.pendingClaim().ifPresent(this::append));
    }

    private void append(Decision decision) {
        end++;
        if (roundTrip(JsonCodec.write(decision), Decision.class) instanceof Decision read) {
            waiting.add(new Inbound.DecisionIn(0, read, now));
            agents.forEach(agent -> agent.read(read).forEach(this::publish));
        }
    }

    private static <T> Object roundTrip(byte[] written, Class<T> type) {
        return switch (JsonCodec.read(written, type)) {
            case JsonCodec.Known<T>(T value) -> value;
            case JsonCodec.Unknown<T> unknown -> unknown;
            case JsonCodec.Malformed<T> malformed -> malformed;
            case JsonCodec.Misplaced<T> misplaced -> misplaced;
        };
    }

    @Override
    public List<Inbound> poll(Duration patience) {
        List<Inbound> all = new ArrayList<>(waiting);
        waiting.clear();
        readTo = end;
        return all;
    }

    @Override
    public boolean isCaughtUp() {
        return true;
    }

    @Override
    public long decisionsReadTo(int partition) {
        return readTo;
    }

    @Override
    public OptionalLong decisionsEnd(int partition) {
        return OptionalLong.of(end);
    }

    @Override
    public void write(int partition, List<Entry> batch) {
        for (Entry entry : batch) {
            entry.decisions().forEach(this::append);
            entry.events().forEach(this::publishEvent);
        }
        outcomes.add(new Stored(partition, end));
    }

    private void publishEvent(ClusterEvent event) {
        var _ = CloudEvents.kafkaHeaders(event);
        if (roundTrip(JsonCodec.write(event), ClusterEvent.class) instanceof ClusterEvent read) {
            waiting.add(new Inbound.EventIn(read));
        }
    }

    @Override
    public Optional<Outcome> outcome() {
        return Optional.ofNullable(outcomes.poll());
    }

    @Override
    public Marker next(ClusterId cluster) {
        return new Marker(cluster, "rehearsal", ++markers);
    }

    @Override
    public void send(int partition, Marker marker) {
        publish(marker);
    }
}
