package io.pgbaton.monitor.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.WithTestResource;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Sends malformed and oversized requests to a service with TLS and authentication.
@QuarkusTest
@QuarkusTestResource(SharedKafkaAndHistory.class)
@WithTestResource(SecuredMonitor.class)
@Tag("monitor")
class HostileClientsTest {

    /// The limit in the service's configuration.
    private static final int MAX_CONNECTIONS = 1_000;
    private static final int TIMEOUT_MILLIS = 20_000;

    /// Request lines that try to reach a protected route without matching its access rule.
    private static final List<String> BYPASS_ATTEMPTS = List.of(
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
    URI baseUri;

    private SSLSocket connect(SSLContext tls) throws IOException {
        SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(baseUri.getHost(), baseUri.getPort());
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    /// Returns the whole response. `head` is the request without the final blank line.
    private String sendRaw(String head) throws Exception {
        try (SSLSocket socket = connect(SecuredMonitor.anonymousTls())) {
            socket.getOutputStream().write((head + "\r\n\r\n").getBytes(StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    @Test
    void pathVariantsDoNotBypassAuthentication() throws Exception {
        for (String attempt : BYPASS_ATTEMPTS) {
            assertThat(sendRaw(attempt + " HTTP/1.1\r\nHost: localhost\r\nConnection: close"))
                    .as(attempt)
                    .matches("(?s)HTTP/1.1 (30|4\\d)\\d.*")
                    .doesNotContain("pgbaton_", "# HELP");
        }
        assertThat(sendRaw("GET /login HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nX-Original-URL: /metrics"
                        + "\r\nX-Rewrite-URL: /metrics\r\nX-Forwarded-User: admin"))
                .startsWith("HTTP/1.1 200")
                .contains("Log in")
                .doesNotContain("# HELP");
        assertThat(sendRaw("GET /metrics HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nAuthorization: Basic "
                        + "YWRtaW46YWRtaW4="))
                .startsWith("HTTP/1.1 401");
    }

    @Test
    void rejectsOversizedRequestsAndUnknownHosts() throws Exception {
        String close = " HTTP/1.1\r\nHost: localhost\r\nConnection: close";
        assertThat(sendRaw("GET /login" + close + "\r\nX-Long: " + "x".repeat(20_000)))
                .startsWith("HTTP/1.1 431");
        assertThat(sendRaw("GET /login HTTP/1.1\r\nHost: localhost\r\nX-Long: " + "x".repeat(1 << 20)))
                .startsWith("HTTP/1.1 431")
                .contains("application/problem+json", "\"detail\":\"The request headers are too large\"");
        assertThat(sendRaw("GET /" + "x".repeat(9_000) + close))
                .matches("(?s)HTTP/1.[01] 414.*The request URI is too long.*");
        assertThat(sendRaw("POST /api/v1/session" + close
                        + "\r\nContent-Type: application/json\r\nContent-Length: 9000000"))
                .startsWith("HTTP/1.1 413");
        assertThat(sendRaw("GET /login HTTP/1.1\r\nHost: evil.example\r\nConnection: close"))
                .startsWith("HTTP/1.1 421");
    }

    @Test
    void doesNotOfferHttp2() throws Exception {
        try (SSLSocket socket = connect(SecuredMonitor.anonymousTls())) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2", "http/1.1"});
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            assertThat(socket.getApplicationProtocol()).isNotEqualTo("h2");
        }
        assertThat(sendRaw("PRI * HTTP/2.0\r\n\r\nSM")).doesNotStartWith("\0");
    }

    @Test
    void limitsIdleConnections() throws Exception {
        List<Socket> idleClients = new ArrayList<>();
        try {
            for (int client = 0; client <= MAX_CONNECTIONS; client++) {
                idleClients.add(new Socket(baseUri.getHost(), baseUri.getPort()));
            }
            Socket last = idleClients.getLast();
            last.setSoTimeout(TIMEOUT_MILLIS);
            assertThat(isClosed(last)).isTrue();
        } finally {
            for (Socket client : idleClients) {
                client.close();
            }
        }
        await().atMost(Duration.ofMillis(TIMEOUT_MILLIS))
                .ignoreExceptions()
                .until(() -> sendRaw("GET /q/health/live HTTP/1.1\r\nHost: localhost\r\nConnection: close")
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
