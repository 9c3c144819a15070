package io.pgbaton.monitor.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;

/// Sends malformed and oversized requests to a service with TLS and authentication.
@QuarkusTest
@QuarkusTestResource(RealBusAndHistory.class)
@QuarkusTestResource(value = SecuredMonitor.class, restrictToAnnotatedClass = true)
class HostileClientsTest {

    /// The limit in the service's configuration.
    private static final int MOST_CONNECTIONS = 1_000;
    private static final int PATIENCE_MILLIS = 20_000;

    /// Request lines that try to reach a protected route without matching its access rule.
    private static final List<String> DETOURS = List.of(
            "GET //metrics",
            "GET /metrics/",
            "GET /metrics;/login",
            "GET /login/../metrics",
            "GET /login/%2e%2e/metrics",
            "GET /login%2f..%2fmetrics",
            "GET /login/..;/metrics",
            "GET /login\\..\\metrics",
            "GET /assets/../metrics",
            "GET /assets/%2e%2e%2fmetrics",
            "GET /assets/..%252fmetrics",
            "GET /q/health/../../metrics",
            "GET /q/health/%2e%2e/%2e%2e/metrics",
            "GET /api/v1/session/../../../metrics",
            "GET /%6detrics",
            "GET /metrics%00/login",
            "GET /METRICS",
            "GET https://localhost/metrics",
            "GET https://localhost/login/../metrics",
            "GET metrics",
            "HEAD /metrics",
            "OPTIONS /metrics",
            "TRACE /metrics",
            "PROPFIND /metrics",
            "get /metrics");

    @TestHTTPResource(value = "/", tls = true)
    @SuppressWarnings("NullAway.Init")
    URI home;

    private SSLSocket connect(SSLContext tls) throws IOException {
        SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(home.getHost(), home.getPort());
        socket.setSoTimeout(PATIENCE_MILLIS);
        return socket;
    }

    /// Returns the whole response. `head` is the request without the final blank line.
    private String ask(String head) throws Exception {
        try (SSLSocket socket = connect(SecuredMonitor.nobody())) {
            socket.getOutputStream().write((head + "\r\n\r\n").getBytes(StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    @Test
    void pathVariantsDoNotBypassAuthentication() throws Exception {
        for (String detour : DETOURS) {
            assertThat(ask(detour + " HTTP/1.1\r\nHost: localhost\r\nConnection: close"))
                    .as(detour)
                    .matches("(?s)HTTP/1.1 (30|4\\d)\\d.*")
                    .doesNotContain("pgbaton_", "# HELP");
        }
        assertThat(ask("GET /login HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nX-Original-URL: /metrics"
                        + "\r\nX-Rewrite-URL: /metrics\r\nX-Forwarded-User: admin"))
                .startsWith("HTTP/1.1 200")
                .contains("Log in")
                .doesNotContain("# HELP");
        assertThat(ask("GET /metrics HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nAuthorization: Basic "
                        + "YWRtaW46YWRtaW4="))
                .startsWith("HTTP/1.1 401");
    }

    @Test
    void rejectsOversizedRequestsAndUnknownHosts() throws Exception {
        String close = " HTTP/1.1\r\nHost: localhost\r\nConnection: close";
        assertThat(ask("GET /login" + close + "\r\nX-Long: " + "x".repeat(20_000)))
                .startsWith("HTTP/1.1 431");
        assertThat(ask("GET /login HTTP/1.1\r\nHost: localhost\r\nX-Long: " + "x".repeat(1 << 20)))
                .startsWith("HTTP/1.1 431")
                .contains("application/problem+json", "\"detail\":\"The request headers are too large\"");
        assertThat(ask("GET /" + "x".repeat(9_000) + close)).matches("(?s)HTTP/1.[01] 414.*The request URI is too long.*");
        assertThat(ask("POST /api/v1/session" + close
                        + "\r\nContent-Type: application/json\r\nContent-Length: 9000000"))
                .startsWith("HTTP/1.1 413");
        assertThat(ask("GET /login HTTP/1.1\r\nHost: evil.example\r\nConnection: close"))
                .startsWith("HTTP/1.1 421");
    }

    @Test
    void doesNotOfferHttp2() throws Exception {
        try (SSLSocket socket = connect(SecuredMonitor.nobody())) {
            SSLParameters wish = socket.getSSLParameters();
            wish.setApplicationProtocols(new String[] {"h2", "http/1.1"});
            socket.setSSLParameters(wish);
            socket.startHandshake();
            assertThat(socket.getApplicationProtocol()).isNotEqualTo("h2");
        }
        assertThat(ask("PRI * HTTP/2.0\r\n\r\nSM")).doesNotStartWith("\0");
    }

    @Test
    void limitsIdleConnections() throws Exception {
        List<Socket> crowd = new ArrayList<>();
        try {
            for (int client = 0; client <= MOST_CONNECTIONS; client++) {
                crowd.add(new Socket(home.getHost(), home.getPort()));
            }
            Socket last = crowd.getLast();
            last.setSoTimeout(PATIENCE_MILLIS);
            assertThat(isClosed(last)).isTrue();
        } finally {
            for (Socket client : crowd) {
                client.close();
            }
        }
        await().atMost(Duration.ofMillis(PATIENCE_MILLIS))
                .ignoreExceptions()
                .until(() -> ask("GET /q/health/live HTTP/1.1\r\nHost: localhost\r\nConnection: close")
                        .startsWith("HTTP/1.1 200"));
    }

    private static boolean isClosed(Socket client) {
        try {
            return client.getInputStream().read() < 0;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (IOException e) {
            return true;
        }
    }
}
