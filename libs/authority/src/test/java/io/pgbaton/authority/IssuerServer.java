package io.pgbaton.authority;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.renewal.JoinRequest;
import io.pgbaton.credentials.renewal.RenewalRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.Map;

/// Serves the failover service's three credentials routes over real TLS.
final class IssuerServer implements AutoCloseable {
    static {
        // Nagle's algorithm would delay each response by 40 ms.
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    /// Makes the server process join requests, but drop their responses.
    volatile boolean losesResponses;

    private final HttpsServer server;
    private final CredentialsIssuer issuer;

    IssuerServer(TestCa fleet) throws IOException {
        this(fleet, fleet.credentialsFor(TestCa.FAILOVER));
    }

    /// Uses the certificate in `serverCredentials` instead of a failover service's.
    IssuerServer(TestCa fleet, CredentialsDirectory serverCredentials) throws IOException {
        issuer = new CredentialsIssuer(fleet.directory.authority(), fleet);
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(new LiveCredentials(serverCredentials).context()));
        server.createContext("/api/v1/credentials/", this::response);
        server.start();
        Files.writeString(fleet.directory.authority().issuer(), url() + "\n");
    }

    String url() {
        return "https://localhost:" + server.getAddress().getPort();
    }

    private void response(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        String path = exchange.getRequestURI().getPath();
        CredentialsIssuer.Result response = path.endsWith("/trust")
                ? new CredentialsIssuer.Issued(issuer.trusted())
                : path.endsWith("/join")
                        ? issuer.join(read(body, JoinRequest.class))
                        : issuer.renew(read(body, RenewalRequest.class));
        if (losesResponses && path.endsWith("/join")) {
            exchange.close();
            return;
        }
        switch (response) {
            case CredentialsIssuer.Issued(var credentials) -> send(exchange, 200, credentials);
            case CredentialsIssuer.Refused(String reason) -> send(exchange, 403, Map.of("error", reason));
        }
    }

    private static <T> T read(byte[] body, Class<T> type) {
        return JsonCodec.read(body, type) instanceof JsonCodec.Known<T>(T value) ? value : fail(type);
    }

    private static <T> T fail(Class<T> type) {
        throw new AssertionError("no " + type);
    }

    private static void send(HttpExchange exchange, int status, Object record) throws IOException {
        byte[] json = JsonCodec.write(record);
        exchange.sendResponseHeaders(status, json.length);
        exchange.getResponseBody().write(json);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
