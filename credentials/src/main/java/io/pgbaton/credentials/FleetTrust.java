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
final class FleetTrust extends X509ExtendedTrustManager {

    private static final long QUIET_NANOS = Duration.ofHours(1).toNanos();

    private final Consumer<String> warnings;
    private final AtomicLong warned = new AtomicLong(System.nanoTime() - QUIET_NANOS);

    private volatile @Nullable Trust trust;

    private record Trust(TrustedAuthorities authorities, X509ExtendedTrustManager check) {}

    /// `warnings` receives at most one message per hour about an expired or not yet valid certificate.
    FleetTrust(Consumer<String> warnings) {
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
        void by(X509ExtendedTrustManager java) throws CertificateException;
    }

    private void check(X509Certificate[] chain, Check check) throws CertificateException {
        Trust now = now();
        check.by(chain.length == 0 ? now.check() : checkFor(chain[0], now, Instant.now()));
        for (X509Certificate certificate : chain) {
            if (now.authorities().isRevoked(certificate)) {
                throw new CertificateException(
                        "the certificate of " + certificate.getSubjectX500Principal() + " is revoked");
            }
        }
    }

    private X509ExtendedTrustManager checkFor(X509Certificate shown, Trust trust, Instant now) {
        Instant start = shown.getNotBefore().toInstant();
        Instant end = shown.getNotAfter().toInstant();
        String whose = shown.getSubjectX500Principal().getName();
        if (now.isBefore(start)) {
            warn("This host's time is " + now + ", but the certificate of " + whose + " is not valid before " + start
                    + ". Synchronize the clocks.");
            return trust.authorities().trustManager(Optional.of(start));
        }
        if (now.isAfter(end) && now.isBefore(end.plus(TrustedAuthorities.OUTLIVED))) {
            warn("The certificate of " + whose + " expired at " + end + " and is accepted only until "
                    + end.plus(TrustedAuthorities.OUTLIVED) + ". Run `pgbaton security status` to see which certificates need renewal.");
            return trust.authorities().trustManager(Optional.of(end));
        }
        return trust.check();
    }

    private void warn(String line) {
        long now = System.nanoTime();
        long before = warned.get();
        if (now - before >= QUIET_NANOS && warned.compareAndSet(before, now)) {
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
