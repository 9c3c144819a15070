package io.pgbaton.authority.rotation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.authority.TestCa;
import io.pgbaton.authority.TokenIssuer;
import io.pgbaton.contracts.Topic;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Grant;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.TrustedAuthorities;
import io.pgbaton.credentials.signing.KafkaClock;
import io.pgbaton.credentials.signing.RecordSigner;
import io.pgbaton.credentials.signing.RecordVerifier;
import io.pgbaton.credentials.signing.SignatureRules;
import io.pgbaton.credentials.signing.SignatureViolation;
import io.pgbaton.credentials.signing.SignedRecord;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Running components must accept each other's records before, during and after each rotation step.
class KeyRotationTest {

    private static final byte[] ORDERS = "orders".getBytes(StandardCharsets.UTF_8);
    private static final String HEARTBEAT = "{\"type\":\"heartbeat\",\"cluster\":\"orders\",\"node\":1}";
    private static final String CLAIM = "{\"type\":\"claim\",\"cluster\":\"orders\",\"node\":1,\"term\":7}";
    private static final String VIEW = "{\"type\":\"view\",\"cluster\":\"orders\"}";

    @TempDir
    private Path temporary;

    @TempDir
    private Path elsewhere;

    private TestCa fleet;
    private Component agent;
    private Component service;
    private final List<SignatureViolation> refused = new ArrayList<>();
    private long offset;
    private long nanoTime;

    private record Component(LiveCredentials credentials, RecordSigner signer, RecordVerifier verifier) {}

    @BeforeEach
    void start() throws Exception {
        fleet = new TestCa(temporary);
        agent = start(fleet.credentialsFor(TestCa.node(1)));
        service = start(fleet.credentialsFor(TestCa.FAILOVER));
        assertRecordsAccepted(agent, service, "before");
    }

    private Component start(CredentialsDirectory directory) {
        LiveCredentials credentials = new LiveCredentials(directory, () -> nanoTime);
        KafkaClock clock = new KafkaClock(InstantSource.system());
        return new Component(
                credentials,
                new RecordSigner(credentials, clock),
                new RecordVerifier(credentials, SignatureRules.all(SignatureRules.Mode.REQUIRE), clock, refused::add));
    }

    private SignedRecord signed(Component sender, Topic topic, String value) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        return new SignedRecord(
                topic.topicName(),
                0,
                offset++,
                Instant.now(),
                ORDERS,
                bytes,
                sender.signer().sign(topic.topicName(), 0, ORDERS, bytes));
    }

    private void assertRecordsAccepted(Component agent, Component service, String when) {
        assertThat(service.verifier().accepts(signed(agent, Topic.HEARTBEATS, HEARTBEAT)))
                .as("heartbeat " + when + ": " + refused)
                .isTrue();
        assertThat(service.verifier().accepts(signed(agent, Topic.DECISIONS, CLAIM)))
                .as("claim " + when + ": " + refused)
                .isTrue();
        assertThat(agent.verifier().accepts(signed(service, Topic.DECISIONS, VIEW)))
                .as("view " + when + ": " + refused)
                .isTrue();
    }

    private void runDueStep(RotationStep step, Component reloading) {
        assertThat(step).isInstanceOf(RotationStep.Due.class);
        runWhileExchangingRecords(((RotationStep.Due) step).action(), step.message(), reloading);
    }

    /// Runs `action` and exchanges records while neither, either and both components have the new files.
    private void runWhileExchangingRecords(Runnable action, String description, Component... reloading) {
        List<Credentials> before = Stream.of(reloading)
                .map(component -> component.credentials().current())
                .toList();
        action.run();
        assertRecordsAccepted(agent, service, "before reload: " + description);
        assertRecordsAccepted(start(agent.credentials().directory()), service, "agent first: " + description);
        assertRecordsAccepted(agent, start(service.credentials().directory()), "service first: " + description);
        nanoTime += Duration.ofSeconds(1).toNanos();
        for (int index = 0; index < reloading.length; index++) {
            assertThat(reloading[index].credentials().current()).isNotSameAs(before.get(index));
        }
        assertRecordsAccepted(agent, service, "after reload: " + description);
    }

    /// Makes the decision key look old, so that `finish` does not wait for the service to load it.
    private void backdateDecisionKey() throws IOException {
        for (String name : List.of("decision.crt", "decision-former.crt")) {
            Files.setLastModifiedTime(
                    service.credentials().directory().path().resolve(name),
                    FileTime.from(Instant.now().minusSeconds(60)));
        }
    }

    private void renewComponents() {
        fleet.credentialsFor(TestCa.node(1));
        fleet.credentialsFor(TestCa.FAILOVER);
    }

    @Test
    void rotatesCaWithoutInterruption() {
        CaRotation rotation = new CaRotation(fleet.directory, fleet);
        new TokenIssuer(fleet.authority()).issue("alice", Grant.everywhere(AccessRole.VIEWER), Duration.ofDays(1));
        var old = fleet.authority().certificate();
        assertThat(rotation.use()).isInstanceOf(RotationStep.OutOfOrder.class);

        runDueStep(rotation.prepare(), agent);
        assertThat(rotation.prepare()).isInstanceOf(RotationStep.Done.class);
        assertThat(fleet.authority().certificate()).isEqualTo(old);
        assertThat(rotation.use()).isInstanceOf(RotationStep.TooEarly.class);

        fleet.advance(KeyRotation.PROPAGATION_TIME);
        runDueStep(rotation.use(), agent);
        assertThat(fleet.authority().certificate()).isNotEqualTo(old);
        assertThat(rotation.use()).isInstanceOf(RotationStep.Done.class);
        assertThat(rotation.finish()).isInstanceOf(RotationStep.TooEarly.class);
        assertThat(rotation.finish().message())
                .contains("pgbaton://prod/node/orders/1")
                .doesNotContain("tokens");

        runWhileExchangingRecords(this::renewComponents, "new certificates", agent, service);
        assertThat(rotation.finish()).isInstanceOf(RotationStep.TooEarly.class);
        assertThat(rotation.finish().message()).contains("once a day");
        runWhileExchangingRecords(
                ((RotationStep.TooEarly) rotation.finish()).action(), "forced finish", agent, service);
        assertThat(rotation.progress()).isEmpty();
        assertThat(PemFile.certificates(
                        fleet.directory.component(TestCa.node(1)).authorities()))
                .containsExactly(fleet.authority().certificate());
    }

    @Test
    void rotatesCaWhoseKeyIsLost() throws IOException {
        CaRotation rotation = new CaRotation(fleet.directory, fleet);
        BigInteger stolen = BigInteger.valueOf(4_711);
        fleet.authority().revoke(List.of(stolen));
        Files.delete(fleet.directory.authority().key());
        assertThatThrownBy(fleet::authority)
                .hasMessageContaining("If the key is lost, run `pgbaton security rotate authority");

        runDueStep(rotation.prepare(), agent);
        fleet.advance(KeyRotation.PROPAGATION_TIME);
        runDueStep(rotation.use(), agent);
        // PostgreSQL rejects all clients if a CA has no revocation list
        assertThat(agent.credentials().current().trusted().revocations())
                .hasSize(2)
                .allSatisfy(
                        list -> assertThat(list.getRevokedCertificate(stolen)).isNotNull());
        // the old CA's own list cannot be updated without its key
        var compromised =
                PemFile.certificate(fleet.directory.component(TestCa.node(1)).certificate());
        fleet.authority().revoke(List.of(compromised.getSerialNumber()));
        assertThat(new TrustedAuthorities(
                                PemFile.certificates(fleet.directory.authority().certificates()),
                                fleet.directory.authority().revocations())
                        .problem(compromised, Instant.now(), Duration.ZERO))
                .contains("it is revoked");
        runWhileExchangingRecords(this::renewComponents, "new certificates", agent, service);
        runWhileExchangingRecords(
                ((RotationStep.TooEarly) rotation.finish()).action(), "forced finish", agent, service);
        assertThat(rotation.progress()).isEmpty();
    }

    @Test
    void prepareCompletesInterruptedCaCreation() throws IOException {
        CaRotation rotation = new CaRotation(fleet.directory, fleet);
        String before = Files.readString(fleet.directory.authority().revoked());
        ((RotationStep.Due) rotation.prepare()).action().run();
        // simulate a full disk while the revocation list was being written
        Files.writeString(fleet.directory.authority().revoked(), before);
        var both = PemFile.certificates(fleet.directory.authority().certificates());

        ((RotationStep.Due) rotation.prepare()).action().run();

        assertThat(rotation.prepare()).isInstanceOf(RotationStep.Done.class);
        assertThat(fleet.directory.authority().revocations()).hasSize(2);
        assertThat(PemFile.certificates(fleet.directory.authority().certificates()))
                .isEqualTo(both);
    }

    @Test
    void rotatesHeartbeatKeyWithoutInterruption() {
        HeartbeatRotation rotation = new HeartbeatRotation(fleet.directory, fleet);

        runDueStep(rotation.prepare(), agent);
        assertThat(rotation.prepare()).isInstanceOf(RotationStep.Done.class);
        assertThat(rotation.use()).isInstanceOf(RotationStep.TooEarly.class);
        fleet.advance(KeyRotation.PROPAGATION_TIME);
        runDueStep(rotation.use(), agent);
        assertThat(rotation.use()).isInstanceOf(RotationStep.Done.class);
        fleet.advance(KeyRotation.PROPAGATION_TIME.negated());
        assertThat(rotation.finish()).isInstanceOf(RotationStep.TooEarly.class);
        fleet.advance(KeyRotation.PROPAGATION_TIME);
        runDueStep(rotation.finish(), agent);
        assertThat(rotation.finish()).isInstanceOf(RotationStep.Done.class);
    }

    @Test
    void decisionsSignedBeforeRotationRemainValid() throws IOException {
        DecisionRotation rotation = new DecisionRotation(fleet.directory, fleet);
        Component thief = start(copyOf(fleet.directory.component(TestCa.FAILOVER)));
        SignedRecord before = signed(service, Topic.DECISIONS, VIEW);
        assertThat(rotation.prepare()).as("created in advance").isInstanceOf(RotationStep.Done.class);

        runDueStep(rotation.use(), service);
        SignedRecord after = signed(service, Topic.DECISIONS, VIEW);
        assertThat(after.signature()).isNotEqualTo(before.signature());
        runDueStep(rotation.finish(), agent);

        // a restarted agent reads the decision log from the beginning
        Component restarted = start(fleet.directory.component(TestCa.node(1)));
        assertThat(restarted.verifier().accepts(before)).as("" + refused).isTrue();
        assertThat(restarted.verifier().accepts(after)).as("" + refused).isTrue();
        assertThat(restarted.verifier().accepts(signed(thief, Topic.DECISIONS, VIEW)))
                .as("signed with the old key")
                .isFalse();
        assertThat(refused)
                .last()
                .extracting(SignatureViolation::reason)
                .isEqualTo(SignatureViolation.Reason.UNTRUSTED);
        assertThat(rotation.prepare()).as("the next key").isInstanceOf(RotationStep.Due.class);
    }

    @Test
    void revokesDecisionKeysReplacedByRenewal() throws IOException {
        DecisionRotation rotation = new DecisionRotation(fleet.directory, fleet);
        CredentialsDirectory stolen = copyOf(fleet.directory.component(TestCa.FAILOVER));
        fleet.advance(Duration.ofMinutes(1));
        CredentialsDirectory renewed = fleet.credentialsFor(TestCa.FAILOVER);

        runDueStep(rotation.use(), service);
        backdateDecisionKey();
        runDueStep(rotation.finish(), agent);

        assertThat(List.of(stolen.decisions(), stolen.nextDecisions())).allMatch(this::isRevoked);
        assertThat(List.of(renewed.decisions(), renewed.tls(), stolen.tls())).noneMatch(this::isRevoked);
        assertThat(rotation.finish()).isInstanceOf(RotationStep.Done.class);
    }

    private boolean isRevoked(CredentialsDirectory.KeyFiles pair) {
        return agent.credentials().current().trusted().isRevoked(PemFile.certificate(pair.certificate()));
    }

    /// Otherwise the signing key would be revoked and all decisions would be rejected.
    @Test
    void doesNotRevokeDecisionKeyStillInUse() throws IOException {
        DecisionRotation rotation = new DecisionRotation(fleet.directory, fleet);
        CredentialsDirectory component = fleet.directory.component(TestCa.FAILOVER);
        String signing = Files.readString(component.decisions().certificate());
        String next = Files.readString(component.nextDecisions().certificate());
        // the new key has been moved into place, but its certificate has not
        Files.writeString(component.path().resolve("decision-former.crt"), signing);
        Files.move(component.nextDecisions().key(), component.decisions().key(), StandardCopyOption.REPLACE_EXISTING);

        assertThat(rotation.progress()).get().asString().endsWith("next: use");
        assertThat(rotation.finish()).isInstanceOf(RotationStep.OutOfOrder.class);
        runDueStep(rotation.use(), service);

        assertThat(Files.readString(component.decisions().certificate())).isEqualTo(next);
        backdateDecisionKey();
        runDueStep(rotation.finish(), agent);
    }

    private CredentialsDirectory copyOf(CredentialsDirectory directory) throws IOException {
        try (Stream<Path> files = Files.list(directory.path())) {
            for (Path file : files.toList()) {
                Files.copy(file, elsewhere.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        return new CredentialsDirectory(elsewhere);
    }

    @Test
    void oldTokenKeyIsValidUntilFinish() {
        TokenRotation rotation = new TokenRotation(fleet.directory, fleet);
        new TokenIssuer(fleet.authority()).issue("alice", Grant.everywhere(AccessRole.VIEWER), Duration.ofDays(1));
        var old = PemFile.certificate(fleet.directory.authority().tokenCertificate());

        ((RotationStep.Due) rotation.use()).action().run();
        assertThat(rotation.use()).isInstanceOf(RotationStep.Done.class);
        assertThat(agent.credentials().current().trusted().isRevoked(old)).isFalse();
        runDueStep(rotation.finish(), agent);
        assertThat(agent.credentials().current().trusted().isRevoked(old)).isTrue();
    }

    @Test
    void rotatesTokenKeyAfterAutomaticReplacement() {
        TokenRotation rotation = new TokenRotation(fleet.directory, fleet);
        TokenIssuer issuer = new TokenIssuer(fleet.authority());
        issuer.issue("alice", Grant.everywhere(AccessRole.VIEWER), Duration.ofDays(1));
        // an automatic replacement, as when a token would outlive the key
        var _ = issuer.replaceKey();
        var stolen = PemFile.certificate(fleet.directory.authority().tokenCertificate());
        assertThat(rotation.progress()).isEmpty();
        assertThat(rotation.finish()).isInstanceOf(RotationStep.OutOfOrder.class);

        ((RotationStep.Due) rotation.use()).action().run();
        runDueStep(rotation.finish(), agent);

        assertThat(agent.credentials().current().trusted().isRevoked(stolen)).isTrue();
    }
}
