package io.pgbaton.credentials.record;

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
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// Caches verified signers. Failed verifications are not cached, so untrusted input cannot fill memory. The cache
/// is cleared when this component's credentials change.
final class KnownSigners {

    /// The tolerance for signatures made before a certificate's start date.
    private static final Duration BEFORE = Duration.ofDays(1);

    private final Map<ByteBuffer, Certified> certified = new HashMap<>();
    private final Map<Named, Node> nodes = new HashMap<>();
    private @Nullable Credentials own;

    /// A signer whose signatures are valid for append times between `from` and `to`. Using the append time keeps
    /// old records valid, so that replaying a topic always gives the same result.
    record Certified(Identity identity, PublicKey key, Instant from, Instant to) {
        boolean countsAt(Instant taken) {
            return !taken.isBefore(from) && taken.isBefore(to);
        }
    }

    /// A node and the serial number of the certificate that its keys are bound to.
    private record Named(String cluster, String node, String certificate) {}

    /// `name` identifies the node within the fleet. Its signatures are valid until `to`.
    record Node(Named named, String name, List<SecretKeySpec> keys, Instant to) {}

    @SuppressWarnings("ReferenceEquality") // every reload creates a new instance, and equals() is too slow per heartbeat
    void under(Credentials now) {
        if (now != own) {
            own = now;
            certified.clear();
            nodes.clear();
        }
    }

    /// Returns empty if this fleet's CA did not issue the certificate.
    Optional<Certified> certified(byte[] der, TrustedAuthorities trusted) {
        ByteBuffer written = ByteBuffer.wrap(der);
        Certified known = certified.get(written);
        if (known != null) {
            return Optional.of(known);
        }
        Optional<Certified> found = look(der, trusted);
        found.ifPresent(signer -> certified.put(written, signer));
        return found;
    }

    private static Optional<Certified> look(byte[] der, TrustedAuthorities trusted) {
        try {
            X509Certificate certificate = (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
            return Identity.of(certificate)
                    .filter(_ -> trusted.haveIssued(certificate))
                    .map(identity -> new Certified(
                            identity,
                            certificate.getPublicKey(),
                            certificate.getNotBefore().toInstant().minus(BEFORE),
                            earlier(
                                    certificate.getNotAfter().toInstant().plus(TrustedAuthorities.OUTLIVED),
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
    Optional<Node> node(RecordHead head, byte[] certificate, HeartbeatKeys.Reader reader, Credentials now) {
        Named named = new Named(head.cluster(), head.node(), new String(certificate, StandardCharsets.US_ASCII));
        Node known = nodes.get(named);
        return known == null ? derived(named, reader, now) : Optional.of(known);
    }

    private static Optional<Node> derived(Named named, HeartbeatKeys.Reader reader, Credentials now) {
        try {
            List<SecretKeySpec> keys = now
                    .heartbeats()
                    .ofNode(new ClusterId(named.cluster), new NodeId(Integer.parseInt(named.node)), named.certificate)
                    .of(reader)
                    .stream()
                    .map(KeyedHash::key)
                    .toList();
            Instant to = now.trusted()
                    .revokedSince(new BigInteger(named.certificate, 16))
                    .orElse(Instant.MAX);
            return Optional.of(new Node(named, named.cluster + "/" + named.node, keys, to));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    void remember(Node node) {
        nodes.putIfAbsent(node.named, node);
    }
}
