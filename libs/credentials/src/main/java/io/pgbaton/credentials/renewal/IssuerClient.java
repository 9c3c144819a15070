package io.pgbaton.credentials.renewal;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.Identity;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// An HTTP client for the failover service's credentials API. It tries each address in turn and verifies the server
/// with `trust`. It sends no client certificate: the request body authenticates the caller, and an expired
/// certificate would fail the handshake without a useful error.
record IssuerClient(String addresses, X509ExtendedTrustManager trust) {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_RESPONSE_BYTES = 4 << 20;
    private static final int MAX_COPY_BYTES = 32 << 20;

    sealed interface Reply<T> {}

    record Success<T>(T value) implements Reply<T> {}

    /// The request was rejected, and a retry would be rejected too.
    record Refused<T>(String reason) implements Reply<T> {}

    /// No failover service responded.
    record Unavailable<T>(String reason) implements Reply<T> {}

    private record Refusal(String error) {}

    Reply<IssuedCredentials> authorities() {
        return send("/api/v1/credentials/trust", null, IssuedCredentials.class);
    }

    Reply<IssuedCredentials> join(JoinRequest request) {
        return send("/api/v1/credentials/join", request, IssuedCredentials.class);
    }

    Reply<NodeAdmission> admit(AdmissionRequest request) {
        return send("/api/v1/credentials/admit", request, NodeAdmission.class);
    }

    Reply<CaCopy> admit(ControlHostRequest request) {
        return send("/api/v1/credentials/control", request, CaCopy.class);
    }

    Reply<CaCopy> copy(RenewalRequest request) {
        return send("/api/v1/credentials/copy", request, CaCopy.class);
    }

    Reply<IssuedCredentials> renew(RenewalRequest request) {
        return send("/api/v1/credentials/renew", request, IssuedCredentials.class);
    }

    private <T> Reply<T> send(String path, @Nullable Object payload, Class<T> type) {
        List<String> failures = new ArrayList<>();
        for (String address : addresses.strip().split("\\s*,\\s*", -1)) {
            try {
                URI uri = URI.create(address.replaceAll("/+$", "") + path);
                if (!isSecure(uri)) {
                    return new Refused<>(
                            address + " cannot be used to transfer keys: the URL must start with https:// or point to"
                                    + " this host");
                }
                Reply<T> reply = send(uri, payload, type);
                if (!(reply instanceof Unavailable(String reason))) {
                    return reply;
                }
                failures.add(address + ": " + reason);
            } catch (IOException | IllegalArgumentException e) {
                failures.add(address + ": " + (e.getMessage() == null ? e.toString() : e.getMessage()));
            }
        }
        return new Unavailable<>(String.join("; ", failures));
    }

    private static boolean isSecure(URI uri) {
        String host = String.valueOf(uri.getHost());
        return "https".equals(uri.getScheme()) || ("http".equals(uri.getScheme()) && CertificateHosts.isLoopback(host));
    }

    private <T> Reply<T> send(URI uri, @Nullable Object payload, Class<T> type) throws IOException {
        HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection();
        http.setConnectTimeout((int) CONNECT_TIMEOUT.toMillis());
        http.setReadTimeout((int) READ_TIMEOUT.toMillis());
        http.setInstanceFollowRedirects(false);
        if (http instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(sockets(payload == null ? trust : new FailoverServiceTrustManager(trust)));
        }
        try {
            if (payload != null) {
                byte[] body = JsonCodec.write(payload);
                http.setRequestProperty("Content-Type", "application/json");
                http.setDoOutput(true);
                http.setFixedLengthStreamingMode(body.length);
                try (OutputStream out = http.getOutputStream()) {
                    out.write(body);
                }
            }
            int status = http.getResponseCode();
            try (InputStream in = status < 400 ? http.getInputStream() : http.getErrorStream()) {
                return reply(
                        status,
                        in == null
                                ? new byte[0]
                                : in.readNBytes(type == CaCopy.class ? MAX_COPY_BYTES : MAX_RESPONSE_BYTES),
                        type);
            }
        } finally {
            http.disconnect();
        }
    }

    private static <T> Reply<T> reply(int status, byte[] body, Class<T> type) {
        if (status / 100 == 2 && JsonCodec.read(body, type) instanceof JsonCodec.Known<T>(T issued)) {
            return new Success<>(issued);
        }
        String reason = JsonCodec.read(body, Refusal.class) instanceof JsonCodec.Known<Refusal>(Refusal refusal)
                ? refusal.error()
                : "unexpected response with HTTP status " + status + "; this is not a failover service of this version";
        return status / 100 == 4 ? new Refused<>(reason) : new Unavailable<>(reason);
    }

    private static SSLSocketFactory sockets(X509ExtendedTrustManager trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {trust}, null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS is not available in this JVM", e);
        }
    }

    /// Requires the server to be a failover service, because it receives join tokens and supplies the trusted CAs.
    /// Checking the host name is not enough: the monitor and the notifier can run on the same host.
    private static final class FailoverServiceTrustManager extends X509ExtendedTrustManager {

        private final X509ExtendedTrustManager fleet;

        FailoverServiceTrustManager(X509ExtendedTrustManager fleet) {
            this.fleet = fleet;
        }

        private static void requireFailover(X509Certificate peer) throws CertificateException {
            Optional<Identity> identity = Identity.of(peer);
            if (!(identity.orElse(null) instanceof Identity.Service service)
                    || service.kind() != Identity.Kind.FAILOVER
                    || KeyPairs.isForDecisions(peer.getPublicKey())) {
                throw new CertificateException("the server's certificate belongs to "
                        + identity.map(Identity::uri).orElse("an unknown identity")
                        + " and is not the tls.crt of a failover service");
            }
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            fleet.checkServerTrusted(chain, type);
            requireFailover(chain[0]);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable Socket socket)
                throws CertificateException {
            fleet.checkServerTrusted(chain, type, socket);
            requireFailover(chain[0]);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable SSLEngine engine)
                throws CertificateException {
            fleet.checkServerTrusted(chain, type, engine);
            requireFailover(chain[0]);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            throw new CertificateException("this trust manager verifies only servers");
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, @Nullable Socket socket)
                throws CertificateException {
            checkClientTrusted(chain, type);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, @Nullable SSLEngine engine)
                throws CertificateException {
            checkClientTrusted(chain, type);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return fleet.getAcceptedIssuers();
        }
    }
}
