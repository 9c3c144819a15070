package io.pgbaton.failover.kafka;

import static io.pgbaton.failover.kafka.KafkaProbe.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.failover.evidence.ClusterEvidence;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.instance.FailoverThread;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.failover.script.World;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Rule O1: what a new owner knows about the primary's last renewal after a gap in the heartbeats.
@RealKafka
@Tag("failover")
class TakeoverAfterStallTest {

    private static final Duration STALL = Duration.ofSeconds(4);

    private final KafkaProbe probe;
    private final List<FailoverThread> services;
    private ScriptedAgent primary;
    private FailoverThread owner;
    private FailoverThread successor;

    TakeoverAfterStallTest(KafkaBroker broker, @TempDir Path directory) {
        SignedFleet fleet = new SignedFleet(InstanceMain.settings(broker, 4), directory);
        KafkaSettings reader = fleet.service("reader", "require");
        this.probe = new KafkaProbe(reader, reader, fleet::node);
        this.services = Stream.of("s1", "s2")
                .map(name -> InstanceMain.service(fleet.service(name, "require")))
                .toList();
    }

    @BeforeEach
    void stallAfterThePrimaryWentSilent() throws InterruptedException {
        services.forEach(FailoverThread::start);
        until(() -> services.stream()
                .allMatch(service ->
                        service.isReady() && service.ownership().deciding().size() == 2));
        probe.start();
        primary = probe.nodes(2).getFirst();
        owner = services.get(services.getFirst().owns(probe.cluster) ? 0 : 1);
        successor = services.get(1 - services.indexOf(owner));
        probe.agents.clear();
        until(() -> evidenceOf(owner).isSilenceProven(primary.node));
        Thread.sleep(STALL);
    }

    @AfterEach
    void stop() {
        probe.close();
        services.forEach(FailoverThread::close);
    }

    @Test
    void silenceBeforeTheStallCounts() {
        MonotonicTime handover = now();
        ClusterEvidence evidence = takeOver();

        assertThat(evidence.renewal().possible()).isLessThan(handover);
        assertThat(evidence.renewal().assumed()).isGreaterThan(handover);
    }

    @Test
    void heartbeatsAfterTheStallAreNotMissed() {
        MonotonicTime sent = now();
        List<Heartbeat> burst = Stream.generate(primary::beat).limit(30).toList();
        burst.forEach(probe::send);
        until(() -> evidenceOf(owner).of(primary.node).heartbeat().orElseThrow().equals(burst.getLast()));
        ClusterEvidence evidence = takeOver();

        MonotonicTime now = now();
        assertThat(evidence.silenceAcrossStalls(primary.node, World.RULES.silenceTimeout(), now))
                .isLessThan(now.since(sent));
    }

    private ClusterEvidence takeOver() {
        MonotonicTime before = evidenceOf(successor).renewal().assumed();
        owner.close();
        until(() -> successor.owns(probe.cluster)
                && evidenceOf(successor).renewal().assumed().compareTo(before) > 0);
        return evidenceOf(successor);
    }

    private ClusterEvidence evidenceOf(FailoverThread service) {
        return service.fleet()
                .orElseThrow()
                .stateOf(probe.cluster)
                .orElseThrow()
                .evidence();
    }

    private static MonotonicTime now() {
        return new MonotonicTime(System.nanoTime());
    }
}
