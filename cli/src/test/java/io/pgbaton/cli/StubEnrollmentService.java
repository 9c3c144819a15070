package io.pgbaton.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.pgbaton.authority.CredentialsIssuer;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.renewal.JoinRequest;
import io.pgbaton.credentials.renewal.RenewalRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;

/// Serves the failover service's enrollment endpoints over TLS.
record StubEnrollmentService(HttpsServer server, CredentialsIssuer issuer) implements AutoCloseable {

    static StubEnrollmentService start(CredentialsDirectory credentials, CredentialsIssuer issuer, int port)
            throws IOException {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(new LiveCredentials(credentials).context()));
        StubEnrollmentService service = new StubEnrollmentService(server, issuer);
        server.createContext(
                "/api/v1/credentials/trust",
                http -> service.answer(http, new CredentialsIssuer.Issued(issuer.trusted())));
        server.createContext(
                "/api/v1/credentials/join", http -> service.answer(http, issuer.join(read(http, JoinRequest.class))));
        server.createContext(
                "/api/v1/credentials/renew",
                http -> service.answer(http, issuer.renew(read(http, RenewalRequest.class))));
        server.start();
        return service;
    }

    private static <T> T read(HttpExchange http, Class<T> type) throws IOException {
        if (JsonCodec.read(http.getRequestBody().readAllBytes(), type) instanceof JsonCodec.Known<T>(T record)) {
            return record;
        }
        throw new IOException("invalid " + type.getSimpleName());
    }

    private void answer(HttpExchange http, CredentialsIssuer.Result answer) throws IOException {
        byte[] json = switch (answer) {
            case CredentialsIssuer.Issued(var credentials) -> JsonCodec.write(credentials);
            case CredentialsIssuer.Refused(String reason) -> JsonCodec.write(Map.of("error", reason));
        };
        http.sendResponseHeaders(answer instanceof CredentialsIssuer.Issued ? 200 : 403, json.length);
        http.getResponseBody().write(json);
        http.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
