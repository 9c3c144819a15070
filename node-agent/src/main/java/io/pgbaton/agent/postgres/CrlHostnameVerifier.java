package io.pgbaton.agent.postgres;

import io.pgbaton.credentials.CredentialsException;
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
public final class CrlHostnameVerifier implements HostnameVerifier {

    /// The property that names the CRL file. As with libpq, a missing file revokes nothing.
    static final String CRL_PROPERTY = "pgbaton.sslcrl";

    private final Path crlFile;

    public CrlHostnameVerifier(Properties connection) {
        this.crlFile = Path.of(connection.getProperty(CRL_PROPERTY, ""));
    }

    @Override
    public boolean verify(String host, SSLSession session) {
        try {
            return PGjdbcHostnameVerifier.INSTANCE.verify(host, session)
                    && session.getPeerCertificates()[0] instanceof X509Certificate certificate
                    && !isRevoked(certificate);
        } catch (SSLPeerUnverifiedException | CredentialsException e) {
            return false;
        }
    }

    private boolean isRevoked(X509Certificate certificate) {
        return PemFile.revocations(crlFile).stream()
                .filter(list -> list.getIssuerX500Principal().equals(certificate.getIssuerX500Principal()))
                .anyMatch(list -> list.getRevokedCertificate(certificate.getSerialNumber()) != null);
    }
}
