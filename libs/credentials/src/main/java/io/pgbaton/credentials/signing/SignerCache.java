package io.pgbaton.credentials.signing;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.HeartbeatKeys;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.TrustedAuthorities;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// Caches verified signers. Failed verifications are not cached, so untrusted input cannot fill memory. The cache
/// is cleared when this component's credentials change.
final class SignerCache {

    /// The tolerance for signatures made before a certificate's start date.
    private static final Duration MAX_CLOCK_SKEW = Duration.ofDays(1);

    private final Map<ByteBuffer, Certified> certified = new HashMap<>();
    private final Map<String, Node> nodes = new HashMap<>();
    private @Nullable Credentials credentials;

    /// A signer whose signatures are valid for append times between `from` and `to`. Using the append time keeps
    /// old records valid, so that replaying a topic always gives the same result.
    record Certified(Identity identity, PublicKey key, Instant from, Instant to) {
        boolean isValidAt(Instant appended) {
            return !appended.isBefore(from) && appended.isBefore(to);
        }
    }

    /// `name` identifies the node and the certificate that its keys are bound to. Its signatures are valid until
    /// `to`.
    record Node(String name, List<SecretKeySpec> keys, Instant to) {}

    @SuppressWarnings(
            "ReferenceEquality") // every reload creates a new instance, and equals() is too slow per heartbeat
    void invalidateIfChanged(Credentials current) {
        if (current != credentials) {
            credentials = current;
            certified.clear();
            nodes.clear();
        }
    }

    /// Returns empty if this fleet's CA did not issue the certificate.
    Optional<Certified> certified(byte[] der, TrustedAuthorities trusted) {
        ByteBuffer cacheKey = ByteBuffer.wrap(der);
        Certified known = certified.get(cacheKey);
        if (known != null) {
            return Optional.of(known);
        }
        Optional<Certified> found = verifyCertificate(der, trusted);
        found.ifPresent(signer -> certified.put(cacheKey, signer));
        return found;
    }

    private static Optional<Certified> verifyCertificate(byte[] der, TrustedAuthorities trusted) {
        try {
            X509Certificate certificate = (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
            return Identity.of(certificate)
                    .filter(_ -> trusted.isIssuerOf(certificate))
                    .map(identity -> new Certified(
                            identity,
                            certificate.getPublicKey(),
                            certificate.getNotBefore().toInstant().minus(MAX_CLOCK_SKEW),
                            earlier(
                                    certificate.getNotAfter().toInstant().plus(TrustedAuthorities.EXPIRY_GRACE),
                                    trusted.revokedSince(certificate.getSerialNumber()))));
        } catch (CertificateException e) {
            return Optional.empty();
        }
    }

    private static Instant earlier(Instant end, Optional<Instant> revoked) {
        return revoked.filter(end::isAfter).orElse(end);
    }

    /// Returns the node that a report names, with its keys for `reader`, or empty if the name is invalid. The node
    /// is cached only when [#remember] is called after a successful verification.
    Optional<Node> node(RecordSummary head, byte[] certificate, HeartbeatKeys.Reader reader, Credentials current) {
        String serial = new String(certificate, StandardCharsets.US_ASCII);
        // unambiguous, because no part of a cached name contains a slash
        String name = head.cluster() + "/" + head.node() + "/" + serial;
        Node known = nodes.get(name);
        if (known != null) {
            return Optional.of(known);
        }
        try {
            List<SecretKeySpec> keys = current
                    .heartbeats()
                    .ofNode(new ClusterId(head.cluster()), new NodeId(Integer.parseInt(head.node())), serial)
                    .of(reader)
                    .stream()
                    .map(ReportHmac::key)
                    .collect(Collectors.toUnmodifiableList());
            Instant to =
                    current.trusted().revokedSince(new BigInteger(serial, 16)).orElse(Instant.MAX);
            return Optional.of(new Node(name, keys, to));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    void remember(Node node) {
        nodes.putIfAbsent(node.name, node);
    }
}
