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

/// This agent's certificate, and for whom the one at the other end of a connection speaks. That is judged by what
/// [#watch] read last: no connection waits for a disk.
public final class FleetTls {

    private static final long LOOK_MILLIS = 1_000;

    private final LiveCredentials live;
    private volatile Trusted trusted;

    public FleetTls(LiveCredentials live) {
        this.live = live;
        this.trusted = Trusted.by(live.current());
    }

    /// What follows from one state of the folder. `ways` are kept with the connections made by them: those of
    /// before a certificate was revoked are not used again.
    private record Trusted(
            Credentials credentials, Map<X509Certificate, Identity> known, Map<NodeId, SSLSocketFactory> ways) {

        static Trusted by(Credentials credentials) {
            return new Trusted(credentials, new ConcurrentHashMap<>(), new ConcurrentHashMap<>());
        }

        /// A connection may have begun, or a session been resumed, before a certificate was revoked. A node may ask
        /// for a lease a while longer than its certificate lasts, also where a clock is wrong.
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

    /// Looks for new files for as long as the agent runs.
    public void watch() {
        while (!Thread.currentThread().isInterrupted()) {
            Credentials now = live.current();
            if (!now.equals(trusted.credentials())) {
                trusted = Trusted.by(now);
            }
            Pause.millis(LOOK_MILLIS);
        }
    }

    /// For servers, for as long as the agent runs: each handshake has the certificate of its time.
    public X509ExtendedKeyManager keys() {
        return live.keyManager();
    }

    /// With [#keys], and with the fleet's authorities as they are at each handshake.
    public SSLContext context() {
        return live.context();
    }

    /// For whom the other side speaks; empty when it showed no certificate, or one that does not count.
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

    /// Connections to the agent of that node of this cluster, wherever it is, and to nobody else: a handshake
    /// with another one fails.
    public SSLSocketFactory wayTo(NodeId node) {
        return trusted.ways().computeIfAbsent(node, this::newWay);
    }

    private SSLSocketFactory newWay(NodeId node) {
        if (!(live.current().identity() instanceof Identity.Node own)) {
            throw new IllegalStateException("an agent has the credentials of a node");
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
            throw new IllegalStateException("TLS is part of every Java", e);
        }
    }
}
