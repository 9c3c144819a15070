package io.pgbaton.credentials;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// A trust manager that checks peers against the fleet's current CA certificates and revocation lists.
///
/// A lease must not be lost because of a date. An expired certificate is therefore accepted for a grace period, and
/// so is one that is not yet valid by this host's clock. User certificates are checked again, strictly, at login.
final class FleetTrustManager extends X509ExtendedTrustManager {

    private static final long WARNING_INTERVAL_NANOS = Duration.ofHours(1).toNanos();

    private final Consumer<String> warnings;
    private final AtomicLong lastWarning = new AtomicLong(System.nanoTime() - WARNING_INTERVAL_NANOS);

    private volatile @Nullable Trust trust;

    private record Trust(TrustedAuthorities authorities, X509ExtendedTrustManager check) {}

    /// `warnings` receives at most one message per hour about an expired or not yet valid certificate.
    FleetTrustManager(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    void use(TrustedAuthorities next) {
        trust = new Trust(next, next.trustManager());
    }

    private Trust now() {
        return Objects.requireNonNull(trust, "CA certificates have not been loaded");
    }

    /// One of the trust manager's overloaded check methods.
    private interface Check {
        void run(X509ExtendedTrustManager java) throws CertificateException;
    }

    private void check(X509Certificate[] chain, Check check) throws CertificateException {
        Trust now = now();
        check.run(chain.length == 0 ? now.check() : checkFor(chain[0], now, Instant.now()));
        for (X509Certificate certificate : chain) {
            if (now.authorities().isRevoked(certificate)) {
                throw new CertificateException(
                        "the certificate of " + certificate.getSubjectX500Principal() + " is revoked");
            }
        }
    }

    private X509ExtendedTrustManager checkFor(X509Certificate peer, Trust trust, Instant now) {
        Instant start = peer.getNotBefore().toInstant();
        Instant end = peer.getNotAfter().toInstant();
        String subject = peer.getSubjectX500Principal().getName();
        if (now.isBefore(start)) {
            warn("This host's time is " + now + ", but the certificate of " + subject + " is not valid before " + start
                    + ". Synchronize the clocks.");
            return trust.authorities().trustManager(Optional.of(start));
        }
        if (now.isAfter(end) && now.isBefore(end.plus(TrustedAuthorities.EXPIRY_GRACE))) {
            warn("The certificate of " + subject + " expired at " + end + " and is accepted only until "
                    + end.plus(TrustedAuthorities.EXPIRY_GRACE)
                    + ". Run `pgbaton security status` to see which certificates need renewal.");
            return trust.authorities().trustManager(Optional.of(end));
        }
        return trust.check();
    }

    private void warn(String line) {
        long now = System.nanoTime();
        long before = lastWarning.get();
        if (now - before >= WARNING_INTERVAL_NANOS && lastWarning.compareAndSet(before, now)) {
            warnings.accept(line);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain, java -> java.checkClientTrusted(chain, type));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain, java -> java.checkServerTrusted(chain, type));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, @Nullable Socket socket)
            throws CertificateException {
        check(chain, java -> java.checkClientTrusted(chain, type, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable Socket socket)
            throws CertificateException {
        check(chain, java -> java.checkServerTrusted(chain, type, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, @Nullable SSLEngine engine)
            throws CertificateException {
        check(chain, java -> java.checkClientTrusted(chain, type, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable SSLEngine engine)
            throws CertificateException {
        check(chain, java -> java.checkServerTrusted(chain, type, engine));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return now().authorities().authorities().toArray(X509Certificate[]::new);
    }
}
