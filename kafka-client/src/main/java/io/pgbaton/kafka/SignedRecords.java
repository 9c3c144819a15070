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

/// By what one part signs the records that it writes, and tells which of those it reads count. Every client of Kafka
/// does both by itself ([ClientSettings]): no code that writes or reads has to think of it.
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

    /// For one producer.
    RecordSigner signer() {
        return new RecordSigner(credentials, clock);
    }

    /// For one consumer.
    RecordVerifier verifier() {
        return new RecordVerifier(credentials, rules, clock, refused);
    }

    BusClock clock() {
        return clock;
    }

    /// What this part read that was not signed well.
    public RefusedRecords refused() {
        return refused;
    }

    /// Signs and checks for nobody: the first signature of a process takes as long as dozens of later ones. A
    /// record that does not exist is signed with this part's own key and looked at as others will; then keys of
    /// both kinds are used that others have.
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
            throw new IllegalStateException(kind + " is part of every Java", e);
        }
    }

    @Override
    public String toString() {
        return "SignedRecords[" + credentials + ", " + rules + "]";
    }
}
