package io.pgbaton.fleet.bench;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.signing.KafkaClock;
import io.pgbaton.credentials.signing.RecordSigner;
import io.pgbaton.credentials.signing.RecordVerifier;
import io.pgbaton.credentials.signing.SignatureRules;
import io.pgbaton.credentials.signing.SignedRecord;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.TestDirectories;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Measures signing and verification on one core, and prints the results as a JSON array. Runs in a separate JVM,
/// so that it gets the same JIT compiler settings as the services.
public final class SigningCost {

    private static final String FLEET = "bench";
    private static final String FIRST = " (first)";
    private static final int BATCH = 10_000;
    private static final int DECISIONS = 400;
    /// The heartbeat rate of a large fleet.
    private static final double HEARTBEATS_PER_SECOND = 30_000;

    private static final int NODES = 100;
    private static final int ROUNDS = 30;
    /// Rounds that warm up the JIT compiler and are not measured.
    private static final int WARMUP_ROUNDS = 10;

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final KafkaClock clock = new KafkaClock(InstantSource.system());
    private long offset;

    /// A node and its serialized heartbeat.
    @SuppressWarnings("ArrayRecordComponent") // instances are never compared
    private record Sender(RecordSigner signer, byte[] cluster, byte[] heartbeat) {}

    public static void main(String[] arguments) {
        System.out.println(new String(JsonCodec.write(new SigningCost().measure()), StandardCharsets.UTF_8));
    }

    /// Returns the thread's CPU time, which other load on the machine does not affect.
    private static long cpuNanos() {
        return THREADS.getCurrentThreadCpuTime();
    }

    private List<Measurement> measure() {
        Path directory = TestDirectories.temporary("sign");
        try {
            CredentialsWriter issuer = new CredentialsWriter(
                    CertificateAuthority.create(
                            new CaDirectory(directory.resolve("authority")), FLEET, InstantSource.system()),
                    CredentialsWriter.DEFAULT_VALIDITY);
            LiveCredentials failover =
                    credentials(issuer, new Identity.Service(FLEET, Identity.Kind.FAILOVER, "s1"), directory);
            List<Sender> senders = IntStream.range(0, NODES)
                    .mapToObj(number -> sender(issuer, number, directory))
                    .toList();
            List<Measurement> measurements = new ArrayList<>(heartbeats(failover, senders));
            measurements.addAll(decisions(failover, credentials(issuer, node(0), directory)));
            return measurements;
        } finally {
            TestDirectories.delete(directory);
        }
    }

    private static LiveCredentials credentials(CredentialsWriter issuer, Identity identity, Path directory) {
        String name = identity.uri().replaceAll("[^a-z0-9]+", "-");
        return new LiveCredentials(issuer.write(identity, List.of(), directory.resolve(name)));
    }

    private static Identity.Node node(int number) {
        return new Identity.Node(FLEET, new ClusterId("cluster-" + number / 3), new NodeId(1 + number % 3));
    }

    private Sender sender(CredentialsWriter issuer, int number, Path directory) {
        Identity.Node node = node(number);
        Lsn end = new Lsn(0x3000000);
        Heartbeat heartbeat = new Heartbeat(
                node.cluster(),
                node.node(),
                new Heartbeat.Beat("6f2c1f7e-9f0e-4a51-8f39-0f2a7d6f3c11/12/8d1f2a3b", 123_456, 500),
                new Heartbeat.Standing(new Term(7), new Term(7), new Term(6), 42),
                new Heartbeat.Server(
                        ServerState.RUNNING,
                        Role.STANDBY,
                        new SystemId("7412345678901234567"),
                        new Heartbeat.Wal(new Timeline(7), null, end, end, end),
                        new Heartbeat.Replication(new NodeId(2), "streaming", 0L, 0L, List.of())));
        return new Sender(
                new RecordSigner(credentials(issuer, node, directory), clock),
                node.cluster().name().getBytes(StandardCharsets.UTF_8),
                JsonCodec.write(heartbeat));
    }

    private List<Measurement> heartbeats(LiveCredentials failover, List<Sender> senders) {
        RecordVerifier verifier = verifier(failover);
        long signing = 0;
        long verifying = 0;
        for (int round = 0; round < ROUNDS; round++) {
            long begin = cpuNanos();
            List<SignedRecord> batch = IntStream.range(0, BATCH)
                    .mapToObj(each -> senders.get(each % senders.size()))
                    .map(each -> signed(Topic.HEARTBEATS, each.signer(), each.cluster(), each.heartbeat()))
                    .toList();
            long signed = cpuNanos();
            batch.forEach(record -> verify(verifier, record));
            boolean warmedUp = round >= WARMUP_ROUNDS;
            signing += warmedUp ? signed - begin : 0;
            verifying += warmedUp ? cpuNanos() - signed : 0;
        }
        double measured = (double) BATCH * (ROUNDS - WARMUP_ROUNDS);
        double busy = 100 * HEARTBEATS_PER_SECOND * verifying / 1e9 / measured;
        return List.of(
                new Measurement("heartbeats signed", measured * 1e9 / signing, "per second", ""),
                new Measurement("heartbeats verified", measured * 1e9 / verifying, "per second", "60,000"),
                new Measurement("CPU to verify 30,000 per second", busy, "%", "under 50"));
    }

    private List<Measurement> decisions(LiveCredentials failover, LiveCredentials agent) {
        RecordSigner signer = new RecordSigner(failover, clock);
        RecordVerifier verifier = verifier(agent);
        ClusterId cluster = new ClusterId("cluster-0");
        byte[] key = cluster.name().getBytes(StandardCharsets.UTF_8);
        byte[] view = JsonCodec.write(
                new Decision.ViewChanged(ClusterView.empty(cluster), 0, Reason.NODE_CHANGED, "made for a bench"));
        List<Double> signing = new ArrayList<>();
        List<Double> verifying = new ArrayList<>();
        for (int time = 0; time < DECISIONS; time++) {
            long begin = cpuNanos();
            SignedRecord record = signed(Topic.DECISIONS, signer, key, view);
            long signed = cpuNanos();
            verify(verifier, record);
            signing.add((signed - begin) / 1e6);
            verifying.add((cpuNanos() - signed) / 1e6);
        }
        return List.of(
                new Measurement("decision signing" + FIRST, signing.getFirst(), "ms", ""),
                new Measurement("decision signing", warmAverage(signing), "ms", ""),
                new Measurement("decision verification" + FIRST, verifying.getFirst(), "ms", ""),
                new Measurement("decision verification", warmAverage(verifying), "ms", ""));
    }

    private static double warmAverage(List<Double> millis) {
        return millis.subList(DECISIONS / 2, DECISIONS).stream()
                .mapToDouble(Double::doubleValue)
                .average()
                .orElseThrow();
    }

    private RecordVerifier verifier(LiveCredentials reader) {
        return new RecordVerifier(reader, SignatureRules.all(SignatureRules.Mode.REQUIRE), clock, refused -> {
            throw new FleetException("A valid signature was rejected: " + refused);
        });
    }

    private SignedRecord signed(Topic topic, RecordSigner signer, byte[] key, byte[] value) {
        byte[] signature = signer.sign(topic.topicName(), 0, key, value);
        return new SignedRecord(topic.topicName(), 0, offset++, Instant.now(), key, value, signature);
    }

    private static void verify(RecordVerifier verifier, SignedRecord record) {
        if (!verifier.accepts(record)) {
            throw new FleetException("A valid signature was rejected");
        }
    }
}
