package io.pgbaton.authority.rotation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.authority.NewFleet;
import io.pgbaton.authority.TokenIssuer;
import io.pgbaton.contracts.Topic;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.CredentialsFolder;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.TrustedAuthorities;
import io.pgbaton.credentials.access.AccessRole;
import io.pgbaton.credentials.access.Grant;
import io.pgbaton.credentials.record.BusClock;
import io.pgbaton.credentials.record.RecordSigner;
import io.pgbaton.credentials.record.RecordVerifier;
import io.pgbaton.credentials.record.RefusedRecord;
import io.pgbaton.credentials.record.SignatureRules;
import io.pgbaton.credentials.record.SignedRecord;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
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

    private NewFleet fleet;
    private Part agent;
    private Part service;
    private final List<RefusedRecord> refused = new ArrayList<>();
    private long offset;

    private record Part(LiveCredentials credentials, RecordSigner signer, RecordVerifier verifier) {}

    @BeforeEach
    void start() throws Exception {
        fleet = new NewFleet(temporary);
        agent = start(fleet.part(NewFleet.node(1)));
        service = start(fleet.part(NewFleet.FAILOVER));
        assertTheyHearEachOther("before");
    }

    private Part start(CredentialsFolder folder) {
        LiveCredentials credentials = new LiveCredentials(folder);
        BusClock clock = new BusClock(InstantSource.system());
        return new Part(
                credentials,
                new RecordSigner(credentials, clock),
                new RecordVerifier(credentials, SignatureRules.all(SignatureRules.Mode.REQUIRE), clock, refused::add));
    }

    private SignedRecord signed(Part speaker, Topic topic, String value) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        return new SignedRecord(
                topic.topicName(),
                0,
                offset++,
                Instant.now(),
                ORDERS,
                bytes,
                speaker.signer().sign(topic.topicName(), 0, ORDERS, bytes));
    }

    private void assertTheyHearEachOther(String when) {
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

    private void due(RotationStep step, Part seen) {
        assertThat(step).isInstanceOf(RotationStep.Due.class);
        doAndGoOn(((RotationStep.Due) step).deed(), step.says(), seen);
    }

    /// Runs `action` and keeps exchanging records until all of `reloading` have loaded the new files.
    private void doAndGoOn(Runnable deed, String says, Part... seen) {
        List<Credentials> before =
                Stream.of(seen).map(part -> part.credentials().current()).toList();
        deed.run();
        Instant patience = Instant.now().plusSeconds(10);
        do {
            assertTheyHearEachOther("after: " + says);
            assertThat(Instant.now()).isBefore(patience);
        } while (Stream.of(seen)
                .anyMatch(part -> before.stream()
                        .anyMatch(old -> isSame(old, part.credentials().current()))));
        assertTheyHearEachOther("after reload: " + says);
    }

    @SuppressWarnings("ReferenceEquality") // every reload creates a new instance
    private static boolean isSame(Credentials one, Credentials other) {
        return one == other;
    }

    private void renewParts() {
        fleet.part(NewFleet.node(1));
        fleet.part(NewFleet.FAILOVER);
    }

    @Test
    void rotatesCaWithoutInterruption() {
        AuthorityRotation rotation = new AuthorityRotation(fleet.folder, fleet);
        new TokenIssuer(fleet.authority()).issue("alice", Grant.everywhere(AccessRole.VIEWER), Duration.ofDays(1));
        var old = fleet.authority().certificate();
        assertThat(rotation.use()).isInstanceOf(RotationStep.OutOfOrder.class);

        due(rotation.prepare(), agent);
        assertThat(rotation.prepare()).isInstanceOf(RotationStep.Done.class);
        assertThat(fleet.authority().certificate()).isEqualTo(old);
        assertThat(rotation.use()).isInstanceOf(RotationStep.TooEarly.class);

        fleet.later(KeyRotation.SPREAD);
        due(rotation.use(), agent);
        assertThat(fleet.authority().certificate()).isNotEqualTo(old);
        assertThat(rotation.use()).isInstanceOf(RotationStep.Done.class);
        assertThat(rotation.finish()).isInstanceOf(RotationStep.TooEarly.class);
        assertThat(rotation.finish().says())
                .contains("pgbaton://prod/node/orders/1")
                .doesNotContain("tokens");

        doAndGoOn(this::renewParts, "new certificates", agent, service);
        assertThat(rotation.finish()).isInstanceOf(RotationStep.TooEarly.class);
        assertThat(rotation.finish().says()).contains("once a day");
        doAndGoOn(((RotationStep.TooEarly) rotation.finish()).deed(), "forced finish", agent, service);
        assertThat(rotation.underWay()).isEmpty();
        assertThat(PemFile.certificates(fleet.folder.part(NewFleet.node(1)).authorities()))
                .containsExactly(fleet.authority().certificate());
    }

    @Test
    void rotatesCaWhoseKeyIsLost() throws IOException {
        AuthorityRotation rotation = new AuthorityRotation(fleet.folder, fleet);
        BigInteger stolen = BigInteger.valueOf(4_711);
        fleet.authority().revoke(List.of(stolen));
        Files.delete(fleet.folder.authority().key());
        assertThatThrownBy(fleet::authority).hasMessageContaining("If the key is lost, run `pgbaton security rotate authority");

        due(rotation.prepare(), agent);
        fleet.later(KeyRotation.SPREAD);
        due(rotation.use(), agent);
        // PostgreSQL rejects all clients if a CA has no revocation list
        assertThat(agent.credentials().current().trusted().revocations())
                .hasSize(2)
                .allSatisfy(
                        list -> assertThat(list.getRevokedCertificate(stolen)).isNotNull());
        // the old CA's own list cannot be updated without its key
        var taken = PemFile.certificates(fleet.folder.part(NewFleet.node(1)).certificate())
                .getFirst();
        fleet.authority().revoke(List.of(taken.getSerialNumber()));
        assertThat(new TrustedAuthorities(
                                PemFile.certificates(fleet.folder.authority().certificates()),
                                fleet.folder.authority().revocations())
                        .problem(taken, Instant.now(), Duration.ZERO))
                .contains("it is revoked");
        doAndGoOn(this::renewParts, "new certificates", agent, service);
        doAndGoOn(((RotationStep.TooEarly) rotation.finish()).deed(), "forced finish", agent, service);
        assertThat(rotation.underWay()).isEmpty();
    }

    @Test
    void prepareCompletesInterruptedCaCreation() throws IOException {
        AuthorityRotation rotation = new AuthorityRotation(fleet.folder, fleet);
        String before = Files.readString(fleet.folder.authority().revoked());
        ((RotationStep.Due) rotation.prepare()).deed().run();
        // simulate a full disk while the revocation list was being written
        Files.writeString(fleet.folder.authority().revoked(), before);
        var both = PemFile.certificates(fleet.folder.authority().certificates());

        ((RotationStep.Due) rotation.prepare()).deed().run();

        assertThat(rotation.prepare()).isInstanceOf(RotationStep.Done.class);
        assertThat(fleet.folder.authority().revocations()).hasSize(2);
        assertThat(PemFile.certificates(fleet.folder.authority().certificates()))
                .isEqualTo(both);
    }

    @Test
    void rotatesHeartbeatKeyWithoutInterruption() {
        HeartbeatRotation rotation = new HeartbeatRotation(fleet.folder, fleet);

        due(rotation.prepare(), agent);
        assertThat(rotation.prepare()).isInstanceOf(RotationStep.Done.class);
        assertThat(rotation.use()).isInstanceOf(RotationStep.TooEarly.class);
        fleet.later(KeyRotation.SPREAD);
        due(rotation.use(), agent);
        assertThat(rotation.use()).isInstanceOf(RotationStep.Done.class);
        fleet.later(KeyRotation.SPREAD.negated());
        assertThat(rotation.finish()).isInstanceOf(RotationStep.TooEarly.class);
        fleet.later(KeyRotation.SPREAD);
        due(rotation.finish(), agent);
        assertThat(rotation.finish()).isInstanceOf(RotationStep.Done.class);
    }

    @Test
    void decisionsSignedBeforeRotationRemainValid() throws IOException {
        DecisionRotation rotation = new DecisionRotation(fleet.folder, fleet);
        Part thief = start(copyOf(fleet.folder.part(NewFleet.FAILOVER)));
        SignedRecord before = signed(service, Topic.DECISIONS, VIEW);
        assertThat(rotation.prepare()).as("created in advance").isInstanceOf(RotationStep.Done.class);

        due(rotation.use(), service);
        SignedRecord after = signed(service, Topic.DECISIONS, VIEW);
        assertThat(after.signature()).isNotEqualTo(before.signature());
        due(rotation.finish(), agent);

        // a restarted agent reads the decision log from the beginning
        Part restarted = start(fleet.folder.part(NewFleet.node(1)));
        assertThat(restarted.verifier().accepts(before)).as("" + refused).isTrue();
        assertThat(restarted.verifier().accepts(after)).as("" + refused).isTrue();
        assertThat(restarted.verifier().accepts(signed(thief, Topic.DECISIONS, VIEW)))
                .as("signed with the old key")
                .isFalse();
        assertThat(refused).last().extracting(RefusedRecord::reason).isEqualTo(RefusedRecord.Reason.UNTRUSTED);
        assertThat(rotation.prepare()).as("the next key").isInstanceOf(RotationStep.Due.class);
    }

    @Test
    void revokesDecisionKeysReplacedByRenewal() throws IOException {
        DecisionRotation rotation = new DecisionRotation(fleet.folder, fleet);
        CredentialsFolder stolen = copyOf(fleet.folder.part(NewFleet.FAILOVER));
        fleet.later(Duration.ofMinutes(1));
        CredentialsFolder renewed = fleet.part(NewFleet.FAILOVER);

        due(rotation.use(), service);
        due(rotation.finish(), agent);

        assertThat(List.of(stolen.decisions(), stolen.nextDecisions())).allMatch(this::isRevoked);
        assertThat(List.of(renewed.decisions(), renewed.tls(), stolen.tls())).noneMatch(this::isRevoked);
        assertThat(rotation.finish()).isInstanceOf(RotationStep.Done.class);
    }

    private boolean isRevoked(CredentialsFolder.KeyFiles pair) {
        return agent.credentials()
                .current()
                .trusted()
                .isRevoked(PemFile.certificates(pair.certificate()).getFirst());
    }

    /// Otherwise the signing key would be revoked and all decisions would be rejected.
    @Test
    void doesNotRevokeDecisionKeyStillInUse() throws IOException {
        DecisionRotation rotation = new DecisionRotation(fleet.folder, fleet);
        CredentialsFolder part = fleet.folder.part(NewFleet.FAILOVER);
        String signing = Files.readString(part.decisions().certificate());
        String next = Files.readString(part.nextDecisions().certificate());
        // the new key has been moved into place, but its certificate has not
        Files.writeString(part.path().resolve("decision-former.crt"), signing);
        Files.move(part.nextDecisions().key(), part.decisions().key(), StandardCopyOption.REPLACE_EXISTING);

        assertThat(rotation.underWay()).get().asString().endsWith("next: use");
        assertThat(rotation.finish()).isInstanceOf(RotationStep.OutOfOrder.class);
        due(rotation.use(), service);

        assertThat(Files.readString(part.decisions().certificate())).isEqualTo(next);
        due(rotation.finish(), agent);
    }

    private CredentialsFolder copyOf(CredentialsFolder folder) throws IOException {
        try (Stream<Path> files = Files.list(folder.path())) {
            for (Path file : files.toList()) {
                Files.copy(file, elsewhere.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        return new CredentialsFolder(elsewhere);
    }

    @Test
    void oldTokenKeyIsValidUntilFinish() {
        TokenRotation rotation = new TokenRotation(fleet.folder, fleet);
        new TokenIssuer(fleet.authority()).issue("alice", Grant.everywhere(AccessRole.VIEWER), Duration.ofDays(1));
        var old = PemFile.certificates(fleet.folder.authority().tokenCertificate())
                .getFirst();

        ((RotationStep.Due) rotation.use()).deed().run();
        assertThat(rotation.use()).isInstanceOf(RotationStep.Done.class);
        assertThat(agent.credentials().current().trusted().isRevoked(old)).isFalse();
        due(rotation.finish(), agent);
        assertThat(agent.credentials().current().trusted().isRevoked(old)).isTrue();
    }

    @Test
    void rotatesTokenKeyAfterAutomaticReplacement() {
        TokenRotation rotation = new TokenRotation(fleet.folder, fleet);
        TokenIssuer issuer = new TokenIssuer(fleet.authority());
        issuer.issue("alice", Grant.everywhere(AccessRole.VIEWER), Duration.ofDays(1));
        // an automatic replacement, as when a token would outlive the key
        var _ = issuer.replaceKey();
        var stolen = PemFile.certificates(fleet.folder.authority().tokenCertificate())
                .getFirst();
        assertThat(rotation.underWay()).isEmpty();
        assertThat(rotation.finish()).isInstanceOf(RotationStep.OutOfOrder.class);

        ((RotationStep.Due) rotation.use()).deed().run();
        due(rotation.finish(), agent);

        assertThat(agent.credentials().current().trusted().isRevoked(stolen)).isTrue();
    }
}
