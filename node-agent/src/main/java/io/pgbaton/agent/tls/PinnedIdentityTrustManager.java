package io.pgbaton.agent.tls;

import io.pgbaton.credentials.Identity;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// Trusts exactly one component of the fleet. It compares identities instead of host names, because addresses can
/// change or be reused by another node.
final class PinnedIdentityTrustManager extends X509ExtendedTrustManager {

    private final X509ExtendedTrustManager fleet;
    private final Identity expected;

    PinnedIdentityTrustManager(X509ExtendedTrustManager fleet, Identity expected) {
        this.fleet = fleet;
        this.expected = expected;
    }

    private void requireExpected(X509Certificate[] chain) throws CertificateException {
        Optional<Identity> actual = Identity.of(chain[0]);
        if (actual.filter(expected::equals).isEmpty()) {
            throw new CertificateException("the peer's certificate belongs to "
                    + actual.map(Identity::uri).orElse("no fleet component") + ", expected " + expected.uri());
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable Socket socket)
            throws CertificateException {
        fleet.checkServerTrusted(chain, type, socket);
        requireExpected(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable SSLEngine engine)
            throws CertificateException {
        fleet.checkServerTrusted(chain, type, engine);
        requireExpected(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        fleet.checkServerTrusted(chain, type);
        requireExpected(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, @Nullable Socket socket)
            throws CertificateException {
        throw clientsOnly();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, @Nullable SSLEngine engine)
            throws CertificateException {
        throw clientsOnly();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw clientsOnly();
    }

    private static CertificateException clientsOnly() {
        return new CertificateException("this trust manager verifies only servers");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return fleet.getAcceptedIssuers();
    }
}
