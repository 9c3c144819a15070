package io.pgbaton.kafka;

import io.pgbaton.credentials.CertificateSignature;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.signing.KafkaClock;
import io.pgbaton.credentials.signing.OwnSignatures;
import io.pgbaton.credentials.signing.RecordSigner;
import io.pgbaton.credentials.signing.RecordVerifier;
import io.pgbaton.credentials.signing.SignatureRules;
import io.pgbaton.credentials.signing.SignedRecord;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.NamedParameterSpec;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/// A component's configuration for signing and verifying records. [ClientSettings] installs it in every Kafka
/// client as an interceptor, unless a consumer uses [VerifyingInterceptor#detach].
public final class RecordSigning {

    private static final int WARM_UP_ROUNDS = 25;
    private static final String WARM_UP_TOPIC = "pgbaton.decisions";
    private static final byte[] WARM_UP_RECORD =
            "{\"type\":\"rehearsal\",\"cluster\":\"rehearsal\",\"node\":1}".getBytes(StandardCharsets.UTF_8);
    private static final AlgorithmParameterSpec DECISION_CURVE = NamedParameterSpec.ED25519;
    private static final AlgorithmParameterSpec CLAIM_CURVE = new ECGenParameterSpec("secp256r1");

    /// More than the failover service has in flight when a zone fails.
    private static final int OWN_SIGNATURES = 8_192;

    private final OwnSignatures own = new OwnSignatures(OWN_SIGNATURES);
    private final LiveCredentials credentials;
    private final SignatureRules rules;
    private final SignatureViolations violations = new SignatureViolations();
    private final KafkaClock clock = new KafkaClock(InstantSource.system());

    private RecordSigning(LiveCredentials credentials, SignatureRules rules) {
        this.credentials = credentials;
        this.rules = rules;
    }

    public static RecordSigning of(LiveCredentials credentials, SignatureRules rules) {
        return new RecordSigning(credentials, rules);
    }

    /// Creates a signer for one producer.
    RecordSigner signer() {
        return new RecordSigner(credentials::current, clock, own);
    }

    /// Creates a verifier for one consumer.
    RecordVerifier verifier() {
        return new RecordVerifier(credentials, rules, clock, violations, own);
    }

    KafkaClock clock() {
        return clock;
    }

    /// Returns the violations that this component's consumers have seen.
    public SignatureViolations violations() {
        return violations;
    }

    /// Warms up the signature code, because the first signature in a process takes as long as dozens of later ones.
    /// Signs and verifies a dummy record with this component's key, then exercises both key types that other
    /// components use.
    public void warmUp() {
        RecordSigner signer = signer();
        RecordVerifier verifier =
                new RecordVerifier(credentials, SignatureRules.all(SignatureRules.Mode.REQUIRE), clock, _ -> {});
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
            byte[] signature = signer.sign(WARM_UP_TOPIC, 0, WARM_UP_RECORD, WARM_UP_RECORD);
            boolean _ = verifier.accepts(new SignedRecord(
                    WARM_UP_TOPIC, 0, round, Instant.now(), WARM_UP_RECORD, WARM_UP_RECORD, signature));
        }
        warmUp("Ed25519", DECISION_CURVE);
        warmUp("EC", CLAIM_CURVE);
    }

    private static void warmUp(String algorithm, AlgorithmParameterSpec curve) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(curve);
            KeyPair pair = generator.generateKeyPair();
            List<byte[]> content = List.of(WARM_UP_RECORD);
            for (int round = 0; round < WARM_UP_ROUNDS; round++) {
                boolean _ = CertificateSignature.verify(
                        pair.getPublic(), content, CertificateSignature.sign(pair.getPrivate(), content));
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(algorithm + " is not available in this JVM", e);
        }
    }

    @Override
    public String toString() {
        return "RecordSigning[" + credentials + ", " + rules + "]";
    }
}
