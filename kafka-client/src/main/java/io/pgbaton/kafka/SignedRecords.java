package io.pgbaton.kafka;

import io.pgbaton.credentials.CertificateSignature;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.record.BusClock;
import io.pgbaton.credentials.record.RecordSigner;
import io.pgbaton.credentials.record.RecordVerifier;
import io.pgbaton.credentials.record.SignatureRules;
import io.pgbaton.credentials.record.SignedRecord;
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
/// client as an interceptor, so application code never handles signatures.
public final class SignedRecords {

    private static final int REHEARSALS = 25;
    private static final String REHEARSED = "pgbaton.decisions";
    private static final byte[] REHEARSAL =
            "{\"type\":\"rehearsal\",\"cluster\":\"rehearsal\",\"node\":1}".getBytes(StandardCharsets.UTF_8);
    private static final AlgorithmParameterSpec DECISIONS_KEYS = NamedParameterSpec.ED25519;
    private static final AlgorithmParameterSpec CLAIMS_KEYS = new ECGenParameterSpec("secp256r1");

    private final LiveCredentials credentials;
    private final SignatureRules rules;
    private final RefusedRecords refused = new RefusedRecords();
    private final BusClock clock = new BusClock(InstantSource.system());

    private SignedRecords(LiveCredentials credentials, SignatureRules rules) {
        this.credentials = credentials;
        this.rules = rules;
    }

    public static SignedRecords of(LiveCredentials credentials, SignatureRules rules) {
        return new SignedRecords(credentials, rules);
    }

    /// Creates a signer for one producer.
    RecordSigner signer() {
        return new RecordSigner(credentials, clock);
    }

    /// Creates a verifier for one consumer.
    RecordVerifier verifier() {
        return new RecordVerifier(credentials, rules, clock, refused);
    }

    BusClock clock() {
        return clock;
    }

    /// Returns the violations that this component's consumers have seen.
    public RefusedRecords refused() {
        return refused;
    }

    /// Warms up the signature code, because the first signature in a process takes as long as dozens of later ones.
    /// Signs and verifies a dummy record with this component's key, then exercises both key types that other
    /// components use.
    public void rehearse() {
        RecordSigner signer = signer();
        RecordVerifier verifier =
                new RecordVerifier(credentials, SignatureRules.all(SignatureRules.Mode.REQUIRE), clock, _ -> {});
        for (int time = 0; time < REHEARSALS; time++) {
            byte[] signature = signer.sign(REHEARSED, 0, REHEARSAL, REHEARSAL);
            boolean _ = verifier.accepts(
                    new SignedRecord(REHEARSED, 0, time, Instant.now(), REHEARSAL, REHEARSAL, signature));
        }
        rehearse("Ed25519", DECISIONS_KEYS);
        rehearse("EC", CLAIMS_KEYS);
    }

    private static void rehearse(String kind, AlgorithmParameterSpec curve) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(kind);
            generator.initialize(curve);
            KeyPair pair = generator.generateKeyPair();
            List<byte[]> content = List.of(REHEARSAL);
            for (int time = 0; time < REHEARSALS; time++) {
                boolean _ = CertificateSignature.fits(
                        pair.getPublic(), content, CertificateSignature.of(pair.getPrivate(), content));
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(kind + " is not available in this JVM", e);
        }
    }

    @Override
    public String toString() {
        return "RecordSigning[" + credentials + ", " + rules + "]";
    }
}
