package io.pgbaton.credentials;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.X509CRL;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;

/// The trusted CAs and their revocation lists. A certificate is valid if one of the CAs issued it directly and it
/// is not revoked.
public record TrustedAuthorities(List<X509Certificate> authorities, List<X509CRL> revocations) {

    /// How long components accept each other's expired certificates. An expiry must neither stop a primary nor
    /// prevent a failover.
    public static final Duration EXPIRY_GRACE = Duration.ofDays(14);

    /// The tolerance for certificates that are not yet valid by this host's clock.
    private static final Duration MAX_CLOCK_SKEW = Duration.ofDays(1);

    public TrustedAuthorities {
        List<X509Certificate> trusted = List.copyOf(authorities);
        authorities = trusted;
        revocations = revocations.stream()
                .filter(list -> trusted.stream().anyMatch(authority -> isSignedBy(list, authority)))
                .toList();
    }

    /// Returns why `certificate` is invalid, or empty if it is valid. It is accepted for `grace` after it expires.
    public Optional<String> problem(X509Certificate certificate, Instant now, Duration grace) {
        if (!isIssuerOf(certificate)) {
            return Optional.of("it was not issued by this fleet's CA");
        }
        if (isRevoked(certificate)) {
            return Optional.of("it is revoked");
        }
        Instant end = certificate.getNotAfter().toInstant();
        return now.isAfter(end.plus(grace))
                        || now.plus(MAX_CLOCK_SKEW)
                                .isBefore(certificate.getNotBefore().toInstant())
                ? Optional.of(
                        "it is valid only from " + certificate.getNotBefore().toInstant() + " to " + end)
                : Optional.empty();
    }

    public boolean isIssuerOf(X509Certificate certificate) {
        return authorities.stream().anyMatch(authority -> isIssuedBy(certificate, authority));
    }

    /// Returns when the certificate with this serial number was revoked, if it was. Earlier signatures remain
    /// valid.
    public Optional<Instant> revokedSince(BigInteger serial) {
        return revocations.stream()
                .map(list -> list.getRevokedCertificate(serial))
                .filter(Objects::nonNull)
                .map(entry -> entry.getRevocationDate().toInstant())
                .findFirst();
    }

    /// Checks all lists, because a CA whose key is lost cannot update its own.
    public boolean isRevoked(X509Certificate certificate) {
        return revokedSince(certificate.getSerialNumber()).isPresent();
    }

    /// Whether every CA has a revocation list, even an empty one.
    public boolean hasAllRevocationLists() {
        return authorities.stream().allMatch(authority -> hasRevocationList(authority.getSubjectX500Principal()));
    }

    private boolean hasRevocationList(X500Principal issuer) {
        return revocations.stream()
                .anyMatch(list -> list.getIssuerX500Principal().equals(issuer));
    }

    /// Fills in missing lists from `previous`, so that losing a file does not undo revocations.
    TrustedAuthorities retainingRevocations(TrustedAuthorities previous) {
        return new TrustedAuthorities(
                authorities,
                Stream.concat(
                                revocations.stream(),
                                previous.revocations.stream()
                                        .filter(list -> !hasRevocationList(list.getIssuerX500Principal())))
                        .toList());
    }

    private static boolean isIssuedBy(X509Certificate certificate, X509Certificate authority) {
        if (!certificate.getIssuerX500Principal().equals(authority.getSubjectX500Principal())) {
            return false;
        }
        try {
            if (!NativeSignatures.accepts(authority.getPublicKey(), certificate)) {
                certificate.verify(authority.getPublicKey());
            }
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static boolean isSignedBy(X509CRL list, X509Certificate authority) {
        if (!list.getIssuerX500Principal().equals(authority.getSubjectX500Principal())) {
            return false;
        }
        try {
            list.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /// Returns a trust manager that also checks revocation, for short-lived processes without [LiveCredentials].
    public X509ExtendedTrustManager forTls() {
        FleetTrustManager manager = new FleetTrustManager(_ -> {});
        manager.use(this);
        return manager;
    }

    /// Returns the JDK's trust manager for these CAs, which checks the chain and the host name.
    public X509ExtendedTrustManager trustManager() {
        return trustManager(Optional.empty());
    }

    /// Returns a trust manager that validates certificates as of the time `at`.
    X509ExtendedTrustManager trustManager(Optional<Instant> at) {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (int index = 0; index < authorities.size(); index++) {
                store.setCertificateEntry("authority-" + index, authorities.get(index));
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            if (at.isPresent()) {
                PKIXBuilderParameters parameters = new PKIXBuilderParameters(store, new X509CertSelector());
                parameters.setRevocationEnabled(false); // the JDK's default; revocation is checked separately
                parameters.setDate(Date.from(at.get()));
                factory.init(new CertPathTrustManagerParameters(parameters));
            } else {
                factory.init(store);
            }
            for (TrustManager manager : factory.getTrustManagers()) {
                if (manager instanceof X509ExtendedTrustManager extended) {
                    return extended;
                }
            }
            throw new IllegalStateException("This JVM has no X.509 trust manager");
        } catch (GeneralSecurityException | java.io.IOException e) {
            throw new CredentialsException("failed to load the fleet's CA certificates: " + e.getMessage());
        }
    }
}
