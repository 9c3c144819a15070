package io.pgbaton.agent.tls;

import io.pgbaton.agent.concurrent.Scheduler;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.TrustedAuthorities;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// Provides this agent's certificate and identifies TLS peers. It uses the credentials last loaded by [#schedule], so
/// no connection waits for the disk.
public final class FleetTls {

    private static final long RELOAD_MILLIS = 1_000;

    private final LiveCredentials live;
    private volatile TrustState trusted;

    public FleetTls(LiveCredentials live) {
        this.live = live;
        this.trusted = TrustState.by(live.current());
    }

    /// State derived from one version of the credentials. Socket factories are replaced with it, so that pooled
    /// connections from before a revocation are not reused.
    private record TrustState(
            Credentials credentials,
            Map<X509Certificate, Identity> known,
            Map<NodeId, SSLSocketFactory> socketFactories) {

        static TrustState by(Credentials credentials) {
            return new TrustState(credentials, new ConcurrentHashMap<>(), new ConcurrentHashMap<>());
        }

        /// Validates a certificate on every request, because a connection or TLS session may predate its
        /// revocation. Node certificates have a grace period after expiry, so that leases survive it and clock
        /// errors.
        Optional<Identity> identity(X509Certificate certificate) {
            Optional<Identity> found =
                    Optional.ofNullable(known.get(certificate)).or(() -> verify(certificate));
            found.ifPresent(identity -> known.put(certificate, identity));
            Instant notAfter = certificate.getNotAfter().toInstant();
            Instant now = Instant.now();
            return found.filter(identity -> now.isBefore(
                    identity instanceof Identity.Node ? notAfter.plus(TrustedAuthorities.EXPIRY_GRACE) : notAfter));
        }

        private Optional<Identity> verify(X509Certificate certificate) {
            TrustedAuthorities trusted = credentials.trusted();
            return trusted.isIssuerOf(certificate) && !trusted.isRevoked(certificate)
                    ? Identity.of(certificate)
                            .filter(identity -> identity.fleet()
                                    .equals(credentials.identity().fleet()))
                    : Optional.empty();
        }
    }

    /// Reloads changed credentials periodically.
    public void schedule(Scheduler scheduler) {
        scheduler.watch(RELOAD_MILLIS, "reload the credentials", () -> {
            Credentials now = live.current();
            if (!now.equals(trusted.credentials())) {
                trusted = TrustState.by(now);
            }
        });
    }

    /// Returns a key manager for servers that presents the current certificate at each handshake.
    public X509ExtendedKeyManager keys() {
        return live.keyManager();
    }

    /// Returns a context that uses [#keys] and the CAs that are current at each handshake.
    public SSLContext context() {
        return live.context();
    }

    /// Returns the peer's identity, or empty if it presented no valid certificate.
    public Optional<Identity> identity(@Nullable SSLSession session) {
        if (session == null) {
            return Optional.empty();
        }
        try {
            return session.getPeerCertificates()[0] instanceof X509Certificate certificate
                    ? trusted.identity(certificate)
                    : Optional.empty();
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
    }

    /// Returns a socket factory whose handshakes succeed only with the agent of `node` in this cluster, at any
    /// address.
    public SSLSocketFactory socketFactoryFor(NodeId node) {
        return trusted.socketFactories().computeIfAbsent(node, this::newSocketFactory);
    }

    private SSLSocketFactory newSocketFactory(NodeId node) {
        if (!(live.current().identity() instanceof Identity.Node self)) {
            throw new IllegalStateException("the agent's credentials are not node credentials");
        }
        Identity expected = new Identity.Node(self.fleet(), self.cluster(), node);
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    new KeyManager[] {live.keyManager()},
                    new TrustManager[] {new PinnedIdentityTrustManager(live.trustManager(), expected)},
                    null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS is not available", e);
        }
    }
}
