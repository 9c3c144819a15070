package io.pgbaton.agent.tls;

import io.pgbaton.agent.concurrent.Pause;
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

/// Provides this agent's certificate and identifies TLS peers. It uses the credentials last loaded by [#watch], so
/// no connection waits for the disk.
public final class FleetTls {

    private static final long LOOK_MILLIS = 1_000;

    private final LiveCredentials live;
    private volatile Trusted trusted;

    public FleetTls(LiveCredentials live) {
        this.live = live;
        this.trusted = Trusted.by(live.current());
    }

    /// State derived from one version of the credentials. Socket factories are replaced with it, so that pooled
    /// connections from before a revocation are not reused.
    private record Trusted(
            Credentials credentials, Map<X509Certificate, Identity> known, Map<NodeId, SSLSocketFactory> ways) {

        static Trusted by(Credentials credentials) {
            return new Trusted(credentials, new ConcurrentHashMap<>(), new ConcurrentHashMap<>());
        }

        /// Validates a certificate on every request, because a connection or TLS session may predate its
        /// revocation. Node certificates have a grace period after expiry, so that leases survive it and clock
        /// errors.
        Optional<Identity> identity(X509Certificate shown) {
            Optional<Identity> found = Optional.ofNullable(known.get(shown)).or(() -> judged(shown));
            found.ifPresent(identity -> known.put(shown, identity));
            Instant end = shown.getNotAfter().toInstant();
            Instant now = Instant.now();
            return found.filter(identity ->
                    now.isBefore(identity instanceof Identity.Node ? end.plus(TrustedAuthorities.OUTLIVED) : end));
        }

        private Optional<Identity> judged(X509Certificate shown) {
            TrustedAuthorities trusted = credentials.trusted();
            return trusted.haveIssued(shown) && !trusted.isRevoked(shown)
                    ? Identity.of(shown)
                            .filter(identity -> identity.fleet()
                                    .equals(credentials.identity().fleet()))
                    : Optional.empty();
        }
    }

    /// Reloads changed credentials until interrupted.
    public void watch() {
        while (!Thread.currentThread().isInterrupted()) {
            Credentials now = live.current();
            if (!now.equals(trusted.credentials())) {
                trusted = Trusted.by(now);
            }
            Pause.millis(LOOK_MILLIS);
        }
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
            return session.getPeerCertificates()[0] instanceof X509Certificate shown
                    ? trusted.identity(shown)
                    : Optional.empty();
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
    }

    /// Returns a socket factory whose handshakes succeed only with the agent of `node` in this cluster, at any
    /// address.
    public SSLSocketFactory wayTo(NodeId node) {
        return trusted.ways().computeIfAbsent(node, this::newWay);
    }

    private SSLSocketFactory newWay(NodeId node) {
        if (!(live.current().identity() instanceof Identity.Node own)) {
            throw new IllegalStateException("the agent's credentials are not node credentials");
        }
        Identity meant = new Identity.Node(own.fleet(), own.cluster(), node);
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    new KeyManager[] {live.keyManager()},
                    new TrustManager[] {new SoleIdentityTrust(live.trustManager(), meant)},
                    null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS is not available", e);
        }
    }
}
