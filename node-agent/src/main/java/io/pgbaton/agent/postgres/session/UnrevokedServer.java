package io.pgbaton.agent.postgres.session;

import io.pgbaton.credentials.CredentialsProblem;
import io.pgbaton.credentials.PemFile;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Properties;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.postgresql.ssl.PGjdbcHostnameVerifier;

/// Implements libpq's `sslcrl`, which the JDBC driver lacks: verifies the host name and rejects a revoked
/// certificate. The driver creates one instance per connection.
public final class UnrevokedServer implements HostnameVerifier {

    /// The property that names the CRL file. As with libpq, a missing file revokes nothing.
    static final String LISTS = "pgbaton.sslcrl";

    private final Path lists;

    public UnrevokedServer(Properties connection) {
        this.lists = Path.of(connection.getProperty(LISTS, ""));
    }

    @Override
    public boolean verify(String host, SSLSession session) {
        try {
            return PGjdbcHostnameVerifier.INSTANCE.verify(host, session)
                    && session.getPeerCertificates()[0] instanceof X509Certificate shown
                    && !isRevoked(shown);
        } catch (SSLPeerUnverifiedException | CredentialsProblem e) {
            return false;
        }
    }

    private boolean isRevoked(X509Certificate shown) {
        return PemFile.revocations(lists).stream()
                .filter(list -> list.getIssuerX500Principal().equals(shown.getIssuerX500Principal()))
                .anyMatch(list -> list.getRevokedCertificate(shown.getSerialNumber()) != null);
    }
}
