package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.state.ProcUptime;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAccumulator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A primary accepts writes only while its lease is valid.
@RealCluster
@Tag("agent")
class LeaseTest {

    private static final Duration LEASE = Duration.ofSeconds(6);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String[] SETTINGS = {"lease = 6s", "cluster_secret = 'a secret of one test'"};

    @Test
    @Tag("features")
    void peersRenewLeaseWithoutKafkaAndLeaseExpiresWithoutBoth() throws IOException {
        try (KafkaBroker broker = KafkaBroker.startIn(TestDirectories.temporary("lease-kafka"));
                TestCluster cluster = new TestCluster(broker)) {
            TestNode first = cluster.primary(1, SETTINGS);
            TestNode second = cluster.standby(2, SETTINGS);
            first.server.execute("CREATE TABLE t (n bigint)");
            awaitNodeStatus(first, "\"peerMillis\":[1-9]");
            assertThat(second.post(second.peerUrl() + "/api/v1/lease/grant", "{}")
                            .statusCode())
                    .isEqualTo(403);

            assertPrimaryWritesWithoutKafka(broker, first);
            assertKafkaRouteResumesWithClaim(broker, first);
            assertServerStopsWithinLeaseWithoutKafkaAndPeers(broker, first, second);
            assertFenceSurvivesLatePromotion(broker, cluster, first);
        }
    }

    /// Rule V1.
    private static void assertPrimaryWritesWithoutKafka(KafkaBroker broker, TestNode first) {
        String started = first.startTime();
        broker.kill();
        await().atMost(TIMEOUT).during(LEASE.multipliedBy(2).plusMillis(500)).until(() -> {
            first.server.execute("INSERT INTO t VALUES (1)");
            return first.startTime().equals(started);
        });
        assertThat(first.get("/primary").statusCode()).isEqualTo(200);
        assertThat(first.get("/api/v1/node").body()).containsPattern("\"held\":true,\"busMillis\":0,");
        assertThat(first.log()).contains("Lost the Kafka route for renewing the lease of term 1");
    }

    private static void assertKafkaRouteResumesWithClaim(KafkaBroker broker, TestNode first) {
        broker.start();
        awaitNodeStatus(first, "\"busMillis\":[1-9]");
        first.awaitLogged("The Kafka route for renewing the lease of term 1 is available");
    }

    /// Rule L3.
    private static void assertServerStopsWithinLeaseWithoutKafkaAndPeers(
            KafkaBroker broker, TestNode first, TestNode second) throws IOException {
        first.server.execute("INSERT INTO t VALUES (2)");
        List<Long> processes = first.server.processes().all();
        second.killAgent();
        broker.kill();
        ProcUptime clock = new ProcUptime();
        long cut = clock.ceiling();
        LongAccumulator deadline = new LongAccumulator(Math::max, first.leaseDeadline("bus"));
        AtomicLong lastWrite = new AtomicLong();
        await("a failed write")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> {
                    deadline.accumulate(Math.max(first.leaseDeadline("bus"), first.leaseDeadline("peer")));
                    long sent = clock.floor();
                    try {
                        first.server.execute("INSERT INTO t VALUES (2)");
                        lastWrite.set(sent);
                        return false;
                    } catch (FleetException _) {
                        return true;
                    }
                });

        assertThat(deadline.get()).isLessThanOrEqualTo(cut + LEASE.toMillis());
        assertThat(lastWrite).hasValueLessThan(deadline.get());
        await().atMost(TIMEOUT)
                .until(() -> first.server.processes().all().stream().noneMatch(processes::contains));
        first.awaitLogged("the lease of term 1 expires in ");
        await().atMost(TIMEOUT).until(() -> first.get("/primary").statusCode() == 503);
        await().atMost(TIMEOUT)
                .until(() -> Files.notExists(first.stateDirectory().resolve("lease")));
        await().atMost(TIMEOUT)
                .until(() -> Files.readString(first.stateDirectory().resolve("standing"))
                        .contains("fenced=1"));
    }

    /// Rules F7 and S2.
    private static void assertFenceSurvivesLatePromotion(KafkaBroker broker, TestCluster cluster, TestNode first) {
        broker.start();
        cluster.await(1, beat -> beat.releases(new Term(1)) && beat.servesAs(Role.STANDBY));
        cluster.decide(new Decision.Promote(cluster.id, cluster.version(), new Term(1), first.id, null));
        cluster.sendUnknown();
        first.awaitLogged("unknown type \"teleport\"");
        await().atMost(TIMEOUT)
                .during(Duration.ofSeconds(1))
                .until(() -> first.server.query("SELECT pg_is_in_recovery()").equals("t"));
        cluster.awaitEvent(1, EventKind.NODE_FENCED);
        assertThat(cluster.events(1, EventKind.NODE_FENCED))
                .singleElement()
                .satisfies(event -> assertThat(event.outcome().details()).contains("the lease of term 1 expired"));
    }

    @Test
    void f10LivePrimaryTakesNewTermWithoutInterruption(TestCluster cluster) {
        TestNode first = cluster.primary(1);
        cluster.standby(2);
        awaitNodeStatus(first, "\"peerMillis\":[1-9]");
        String started = first.startTime();
        Term next = cluster.openElection(false);
        await().atMost(TIMEOUT).until(() -> !cluster.alive(next).isEmpty());

        cluster.promote(1, null);
        awaitNodeStatus(first, "\"lease\":\\{\"term\":2,\"held\":true,\"busMillis\":[1-9]\\d*,\"peerMillis\":[1-9]");
        assertThat(first.startTime()).isEqualTo(started);
        assertThat(first.server.query("SELECT pg_is_in_recovery()")).isEqualTo("f");
        assertThat(cluster.promises(next)).isEmpty();
        assertThat(cluster.events(1, EventKind.NODE_FENCED)).isEmpty();
        // the lease holder does not claim again
        assertThat(cluster.decisions())
                .noneMatch(decision ->
                        decision instanceof Decision.Claim claim && claim.term().equals(next));
    }

    @Test
    void claimAfterFreezeIsVoid(KafkaBroker broker) throws IOException {
        try (TestCluster cluster = new TestCluster(broker);
                ServerSocket unresponsive = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            TestNode first = cluster.primary(1);
            TestNode second = cluster.standby(2);
            first.killHost();
            cluster.freeze(true, 1);

            // the promotion waits for the WAL tail from a host that does not respond
            cluster.change(2, 2, new Phase.Promoting(first.id, Reason.FURTHEST_LSN, null));
            Decision.Tail tail =
                    new Decision.Tail(first.id, "http://127.0.0.1:" + unresponsive.getLocalPort(), 60_000, false);
            cluster.decide(new Decision.Promote(cluster.id, cluster.version(), new Term(2), second.id, tail));
            Socket tailRequest = unresponsive.accept();

            // the next election is in the decision log but invisible until its transaction commits; the claim
            // follows it
            Decision.ViewChanged freezing =
                    cluster.nextView(2, 2, new Phase.Freezing(new Term(3), Reason.PRIMARY_SILENT, true, null));
            Decision.Freeze freeze =
                    new Decision.Freeze(cluster.id, freezing.view().version(), new Term(3), true);
            cluster.decideInTransaction(List.of(freezing, freeze), () -> {
                close(unresponsive);
                close(tailRequest);
                await().atMost(TIMEOUT).until(() -> claims(cluster, 2) > 0);
            });

            await().atMost(TIMEOUT).until(() -> !cluster.promises(new Term(3)).isEmpty());
            assertThat(cluster.decisions().indexOf(freeze))
                    .isBetween(0, cluster.decisions().size() - 2);
            assertThat(cluster.events(2, EventKind.STANDBY_PROMOTE)).isEmpty();
            assertThat(second.server.query("SELECT pg_is_in_recovery()")).isEqualTo("t");
            assertThat(Files.exists(second.stateDirectory().resolve("lease"))).isFalse();
        }
    }

    /// Counts the claims that follow the last freeze in the decision log.
    private static long claims(TestCluster cluster, long term) {
        List<Decision> log = cluster.decisions();
        int freeze = log.reversed().stream()
                .filter(Decision.Freeze.class::isInstance)
                .findFirst()
                .map(log::lastIndexOf)
                .orElse(log.size());
        return log.stream()
                .skip(freeze)
                .filter(decision ->
                        decision instanceof Decision.Claim claim && claim.term().equals(new Term(term)))
                .count();
    }

    private static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void awaitNodeStatus(TestNode node, String pattern) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(node.get("/api/v1/node").body()).containsPattern(pattern));
    }
}
