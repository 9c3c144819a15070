package io.pgbaton.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.signing.KafkaClock;
import io.pgbaton.credentials.signing.RecordSigner;
import io.pgbaton.credentials.signing.RecordVerifier;
import io.pgbaton.credentials.signing.SignatureRules;
import io.pgbaton.credentials.signing.SignatureViolation;
import io.pgbaton.credentials.signing.SignatureViolation.Reason;
import io.pgbaton.credentials.signing.SignedRecord;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests record signatures and publish permissions with a real CA.
class SigningTest {

    private static final byte[] ORDERS = "orders".getBytes(StandardCharsets.UTF_8);
    private static final String HEARTBEAT = "{\"type\":\"heartbeat\",\"cluster\":\"orders\",\"node\":1}";
    private static final String CLAIM = "{\"type\":\"claim\",\"cluster\":\"orders\",\"node\":1,\"term\":7}";
    private static final String VIEW = "{\"type\":\"view\",\"cluster\":\"orders\"}";

    @TempDir
    Path directory;

    private CertificateAuthority authority;
    private final List<SignatureViolation> refused = new ArrayList<>();
    private long offset;

    @BeforeEach
    void create() {
        authority = CertificateAuthority.create(
                new CaDirectory(directory.resolve("authority")), "prod", InstantSource.system());
    }

    private LiveCredentials credentials(Identity identity) {
        return new LiveCredentials(new CredentialsWriter(authority, CredentialsWriter.DEFAULT_VALIDITY)
                .write(
                        identity,
                        List.of("127.0.0.1"),
                        directory.resolve(identity.uri().replaceAll("[^a-z0-9]+", "-"))));
    }

    private LiveCredentials node(int number) {
        return credentials(new Identity.Node("prod", new ClusterId("orders"), new NodeId(number)));
    }

    private LiveCredentials service(Identity.Kind kind) {
        return credentials(new Identity.Service("prod", kind, "s1"));
    }

    private static RecordSigner signer(LiveCredentials credentials) {
        return new RecordSigner(credentials, new KafkaClock(InstantSource.system()));
    }

    private RecordVerifier verifier(LiveCredentials credentials) {
        return new RecordVerifier(
                credentials,
                SignatureRules.all(SignatureRules.Mode.REQUIRE),
                new KafkaClock(InstantSource.system()),
                refused::add);
    }

    private SignedRecord record(Topic topic, String value, byte @Nullable [] signature) {
        return new SignedRecord(
                topic.topicName(),
                0,
                offset++,
                Instant.now(),
                ORDERS,
                value.getBytes(StandardCharsets.UTF_8),
                signature);
    }

    private SignedRecord signed(RecordSigner signer, Topic topic, String value) {
        return record(topic, value, signer.sign(topic.topicName(), 0, ORDERS, value.getBytes(StandardCharsets.UTF_8)));
    }

    private void assertRefused(Reason reason) {
        assertThat(refused).last().extracting(SignatureViolation::reason).isEqualTo(reason);
    }

    @Test
    void acceptsRecordsFromAuthorizedSenders() {
        RecordVerifier failover = verifier(service(Identity.Kind.FAILOVER));
        RecordVerifier monitor = verifier(service(Identity.Kind.MONITOR));
        RecordSigner agent = signer(node(1));

        SignedRecord heartbeat = signed(agent, Topic.HEARTBEATS, HEARTBEAT);
        assertThat(failover.accepts(heartbeat)).isTrue();
        assertThat(monitor.accepts(heartbeat)).isTrue();
        assertThat(failover.accepts(signed(agent, Topic.DECISIONS, CLAIM))).isTrue();
        assertThat(verifier(node(2)).accepts(signed(signer(service(Identity.Kind.FAILOVER)), Topic.DECISIONS, VIEW)))
                .isTrue();
        assertThat(refused).isEmpty();
    }

    @Test
    void nodeCannotPublishForAnotherNode() {
        RecordVerifier failover = verifier(service(Identity.Kind.FAILOVER));
        RecordSigner other = signer(node(2));

        assertThat(failover.accepts(signed(other, Topic.HEARTBEATS, HEARTBEAT))).isFalse();
        assertRefused(Reason.FORGED);
        assertThat(failover.accepts(signed(other, Topic.DECISIONS, CLAIM))).isFalse();
        assertRefused(Reason.NOT_ENTITLED);
        assertThat(failover.accepts(signed(other, Topic.DECISIONS, VIEW))).isFalse();
        assertRefused(Reason.NOT_ENTITLED);
        assertThat(failover.accepts(record(Topic.DECISIONS, VIEW, null))).isFalse();
        assertRefused(Reason.UNSIGNED);
    }

    @Test
    void signatureCoversTopicAndContent() {
        RecordVerifier reader = verifier(node(1));
        RecordSigner service = signer(service(Identity.Kind.FAILOVER));
        byte[] signature = service.sign(Topic.VIEWS.topicName(), 0, ORDERS, VIEW.getBytes(StandardCharsets.UTF_8));

        assertThat(reader.accepts(record(Topic.VIEWS, VIEW, signature))).isTrue();
        assertThat(reader.accepts(record(Topic.DECISIONS, VIEW, signature))).isFalse();
        assertRefused(Reason.FORGED);
        assertThat(reader.accepts(record(Topic.VIEWS, VIEW + " ", signature))).isFalse();
        assertRefused(Reason.FORGED);
    }

    @Test
    void ownSignatureIsValidOnlyOnceAndOnlyForItsContent() {
        RecordSigning signing =
                RecordSigning.of(service(Identity.Kind.FAILOVER), SignatureRules.all(SignatureRules.Mode.REQUIRE));
        RecordVerifier reader = signing.verifier();
        byte[] signature = signed(signing.signer(), Topic.DECISIONS, VIEW).signature();

        assertThat(reader.accepts(record(Topic.DECISIONS, VIEW + " ", signature)))
                .isFalse();
        assertThat(reader.accepts(record(Topic.VIEWS, VIEW, signature))).isFalse();
        assertThat(reader.accepts(record(Topic.DECISIONS, VIEW, signature))).isTrue();
        assertThat(reader.accepts(record(Topic.DECISIONS, VIEW, signature))).isFalse();
    }

    @Test
    void rejectsReplayedRecord() {
        RecordVerifier failover = verifier(service(Identity.Kind.FAILOVER));
        RecordSigner agent = signer(node(1));
        SignedRecord first = signed(agent, Topic.DECISIONS, CLAIM);
        SignedRecord second = signed(agent, Topic.DECISIONS, CLAIM);
        assertThat(failover.accepts(first)).isTrue();
        assertThat(failover.accepts(second)).isTrue();

        assertThat(failover.accepts(record(Topic.DECISIONS, CLAIM, first.signature())))
                .isFalse();
        assertRefused(Reason.REPLAYED);

        // a consumer that seeks back to the beginning accepts the records again
        assertThat(failover.accepts(first)).isTrue();
        assertThat(failover.accepts(second)).isTrue();
    }

    @Test
    void acceptsOnlyRecordsAppendedBeforeRevocation() {
        LiveCredentials agent = node(1);
        RecordSigner signer = signer(agent);
        SignedRecord claim = signed(signer, Topic.DECISIONS, CLAIM);
        SignedRecord heartbeat = signed(signer, Topic.HEARTBEATS, HEARTBEAT);
        BigInteger serial = agent.current().tls().certificate().getSerialNumber();
        authority.revoke(List.of(serial));
        RecordVerifier failover = verifier(service(Identity.Kind.FAILOVER));

        for (SignedRecord each : List.of(claim, heartbeat)) {
            assertThat(failover.accepts(each)).isFalse();
            assertRefused(Reason.UNTRUSTED);
            assertThat(failover.accepts(appendedAt(each, each.appended().minusSeconds(5))))
                    .isTrue();
        }
    }

    @Test
    void revokedSenderCannotBackdateRecords() {
        LiveCredentials agent = node(1);
        RecordSigner signer = signer(agent);
        Instant before = Instant.now().minusSeconds(5);
        SignedRecord heartbeat = appendedAt(signed(signer, Topic.HEARTBEATS, HEARTBEAT), before);
        SignedRecord event = appendedAt(signed(signer, Topic.EVENTS, event("server_down")), before);
        SignedRecord claim = appendedAt(signed(signer, Topic.DECISIONS, CLAIM), before);
        LiveCredentials unaware = service(Identity.Kind.FAILOVER);
        authority.revoke(List.of(agent.current().tls().certificate().getSerialNumber()));
        LiveCredentials reader = service(Identity.Kind.MONITOR);

        for (SignedRecord each : List.of(heartbeat, event)) {
            assertThat(isDelivered(unaware, each, TimestampType.CREATE_TIME))
                    .as("before the revocation")
                    .isTrue();
            assertThat(isDelivered(reader, each, TimestampType.LOG_APPEND_TIME)).isTrue();
            assertThat(isDelivered(reader, each, TimestampType.CREATE_TIME)).isFalse();
        }
        assertThat(isDelivered(reader, claim, TimestampType.CREATE_TIME))
                .as("leases depend on the records in the decision log")
                .isTrue();
    }

    private static boolean isDelivered(LiveCredentials reader, SignedRecord record, TimestampType timestampType) {
        RecordHeaders headers = new RecordHeaders();
        headers.add(RecordSigner.HEADER, record.signature());
        ConsumerRecord<byte[], byte[]> found = new ConsumerRecord<>(
                record.topic(),
                0,
                0,
                record.appended().toEpochMilli(),
                timestampType,
                0,
                0,
                record.key(),
                record.value(),
                headers,
                Optional.empty());
        RecordSigning records = RecordSigning.of(reader, SignatureRules.all(SignatureRules.Mode.REQUIRE));
        try (VerifyingInterceptor interceptor = new VerifyingInterceptor()) {
            interceptor.configure(ClientSettings.consumer(
                    new KafkaEndpoint("127.0.0.1:1", KafkaSecurity.NONE, Optional.of(records)), "test"));
            return !interceptor
                    .onConsume(new ConsumerRecords<>(
                            Map.of(new TopicPartition(record.topic(), 0), List.of(found)), Map.of()))
                    .isEmpty();
        }
    }

    private static SignedRecord appendedAt(SignedRecord record, Instant appended) {
        return new SignedRecord(
                record.topic(),
                record.partition(),
                record.offset() + 1,
                appended,
                record.key(),
                record.value(),
                record.signature());
    }

    @Test
    void toleratesWrongHostClockAfterFirstAcknowledgement() {
        InstantSource wrong = () -> Instant.now().minus(Duration.ofDays(3));
        KafkaClock clock = new KafkaClock(wrong);
        RecordSigner agent = new RecordSigner(node(1), clock);
        RecordVerifier failover = verifier(service(Identity.Kind.FAILOVER));
        assertThat(failover.accepts(signed(agent, Topic.HEARTBEATS, HEARTBEAT))).isFalse();
        assertRefused(Reason.OUTDATED);

        clock.onAcknowledged(Topic.HEARTBEATS.topicName(), 0, System.currentTimeMillis());
        assertThat(failover.accepts(signed(agent, Topic.HEARTBEATS, HEARTBEAT))).isTrue();
        assertThat(failover.accepts(signed(agent, Topic.DECISIONS, CLAIM))).isTrue();
    }

    @Test
    void agentCannotDisguiseSwitchoverRequest() {
        RecordVerifier failover = verifier(service(Identity.Kind.FAILOVER));
        RecordSigner agent = signer(node(1));
        String switchover = "\"cluster\":\"orders\",\"wish\":{\"type\":\"switchover\"}";
        String repeat = "{\"cluster\":\"orders\",\"wish\":{\"type\":\"repeat-view\",\"node\":1}}";

        assertThat(failover.accepts(signed(agent, Topic.REQUESTS, repeat))).isTrue();
        assertThat(failover.accepts(
                        signed(agent, Topic.REQUESTS, "{\"type\":\"repeat-view\",\"node\":1," + switchover + "}")))
                .isFalse();
        assertRefused(Reason.NOT_ENTITLED);
    }

    @Test
    void warmUpReportsNoViolations() {
        RecordSigning records = RecordSigning.of(node(1), SignatureRules.all(SignatureRules.Mode.REQUIRE));
        records.warmUp();
        assertThat(records.violations().counts()).isEmpty();
    }

    @Test
    void acceptsTwoProducersOfOneAgent() {
        RecordVerifier failover = verifier(service(Identity.Kind.FAILOVER));
        LiveCredentials agent = node(1);
        RecordSigner old = signer(agent);
        RecordSigner next = signer(agent);
        for (int time = 0; time < 3; time++) {
            assertThat(failover.accepts(signed(next, Topic.HEARTBEATS, HEARTBEAT)))
                    .isTrue();
            assertThat(failover.accepts(signed(old, Topic.HEARTBEATS, HEARTBEAT)))
                    .isTrue();
        }
        assertThat(refused).isEmpty();
    }

    @Test
    void rejectsRecordWithDuplicateField() {
        RecordSigner agent = signer(node(1));
        String two = "{\"type\":\"claim\",\"cluster\":\"orders\",\"node\":1,\"node\":2}";

        assertThat(verifier(service(Identity.Kind.FAILOVER)).accepts(signed(agent, Topic.DECISIONS, two)))
                .isFalse();
        assertRefused(Reason.MALFORMED);
    }

    /// Otherwise line breaks and escape sequences would reach the consumer's log output.
    @Test
    void sanitizesViolationDetails() {
        String odd = "{\"type\":\"heartbeat\",\"cluster\":\"x\\u001b[2J\\n\",\"node\":1}";
        RecordSigner agent = signer(node(1));

        assertThat(verifier(service(Identity.Kind.FAILOVER)).accepts(signed(agent, Topic.HEARTBEATS, odd)))
                .isFalse();
        assertThat(refused.getLast().details()).doesNotContain("\n").doesNotContain("\u001b");
    }

    @Test
    void onlyFailoverServiceMayPublishCaEvents() {
        RecordVerifier reader = verifier(node(2));
        RecordSigner failover = signer(service(Identity.Kind.FAILOVER));
        RecordSigner agent = signer(node(1));
        List<RecordSigner> others =
                List.of(signer(service(Identity.Kind.MONITOR)), signer(service(Identity.Kind.NOTIFIER)));

        for (String kind : List.of("node_enrolled", "credentials_revoked", "key_rotated")) {
            assertThat(reader.accepts(signed(failover, Topic.EVENTS, event(kind))))
                    .isTrue();
            assertThat(reader.accepts(signed(agent, Topic.EVENTS, event(kind)))).isFalse();
            assertThat(others).noneMatch(other -> reader.accepts(signed(other, Topic.EVENTS, event(kind))));
            assertRefused(Reason.NOT_ENTITLED);
        }
        for (String kind : List.of("access_granted", "access_denied", "signature_refused", "config_insecure")) {
            assertThat(others).allMatch(other -> reader.accepts(signed(other, Topic.EVENTS, event(kind))));
        }
    }

    private static String event(String kind) {
        return "{\"cluster\":\"orders\",\"subject\":{\"kind\":\"" + kind + "\",\"node\":1}}";
    }

    @Test
    void dropsDecisionFromBeforeReadStartWithoutReport() {
        LiveCredentials service = service(Identity.Kind.FAILOVER);
        RecordSigner earlier = new RecordSigner(
                service, new KafkaClock(InstantSource.offset(InstantSource.system(), Duration.ofSeconds(-1))));
        RecordVerifier restarted = new RecordVerifier(
                service,
                SignatureRules.all(SignatureRules.Mode.REQUIRE),
                new KafkaClock(InstantSource.offset(InstantSource.system(), Duration.ofHours(1))),
                refused::add);
        offset = 500;

        assertThat(restarted.accepts(signed(earlier, Topic.DECISIONS, VIEW))).isFalse();
        assertThat(refused).isEmpty();
    }
}
