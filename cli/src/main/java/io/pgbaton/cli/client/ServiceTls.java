package io.pgbaton.cli.client;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.PrivateFile;
import io.pgbaton.credentials.TrustedAuthorities;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/// The TLS configuration from a credentials directory: trusted CAs and the client certificate. Without a directory,
/// Java's default trust store applies. Loaded only for https addresses.
public final class ServiceTls {

    private static final char[] NO_PASSWORD = {};
    private static final int HANDSHAKE_TIMEOUT_MILLIS = 10_000;

    /// A connection is reused only for the same factory.
    private final Optional<SSLSocketFactory> sockets;

    public ServiceTls(Optional<CredentialsDirectory> directory) {
        try {
            this.sockets = directory.isEmpty()
                    ? Optional.empty()
                    : Optional.of(context(directory.get()).getSocketFactory());
        } catch (CredentialsException e) {
            throw CommandFailed.badConfig(String.valueOf(e.getMessage()));
        } catch (GeneralSecurityException | IOException e) {
            throw CommandFailed.badConfig("cannot load the credentials: " + e.getMessage());
        }
    }

    private static SSLContext context(CredentialsDirectory files) throws GeneralSecurityException, IOException {
        TrustedAuthorities trusted =
                new TrustedAuthorities(PemFile.certificates(files.authorities()), PemFile.revocations(files.revoked()));
        SSLContext sslContext = SSLContext.getInstance("TLS");
        sslContext.init(keys(files), new TrustManager[] {trusted.forTls()}, null);
        return sslContext;
    }

    /// Returns no key managers if there is no client certificate. A token then authenticates the caller.
    private static KeyManager[] keys(CredentialsDirectory files) throws GeneralSecurityException, IOException {
        if (!Files.exists(files.certificate())) {
            return new KeyManager[0];
        }
        PrivateFile.problem(files.key()).ifPresent(problem -> {
            throw new CredentialsException(problem);
        });
        // PKCS #12 would spend thousands of hash rounds on protecting a key that stays in memory.
        KeyStore keyStore = KeyStore.getInstance("JKS");
        keyStore.load(null, null);
        keyStore.setKeyEntry(
                "own",
                PemFile.key(files.key()),
                NO_PASSWORD,
                PemFile.certificates(files.certificate()).toArray(Certificate[]::new));
        KeyManagerFactory keyManagers = KeyManagerFactory.getInstance("PKIX");
        keyManagers.init(keyStore, NO_PASSWORD);
        return keyManagers.getKeyManagers();
    }

    void secure(HttpsURLConnection http) {
        sockets.ifPresent(http::setSSLSocketFactory);
    }

    /// Secures a connection to the local host. Any certificate from the fleet's CA is accepted, regardless of host
    /// name.
    public void secureOnThisHost(HttpsURLConnection http) {
        secure(http);
        http.setHostnameVerifier((_, _) -> true);
    }

    /// Returns the certificate that a server presents. Its host name is not verified.
    public Certificate presentedAt(InetSocketAddress server) throws IOException {
        try (SSLSocket socket = (SSLSocket) sockets.orElseThrow().createSocket()) {
            socket.connect(server, HANDSHAKE_TIMEOUT_MILLIS);
            socket.setSoTimeout(HANDSHAKE_TIMEOUT_MILLIS);
            socket.startHandshake();
            return socket.getSession().getPeerCertificates()[0];
        }
    }
}
