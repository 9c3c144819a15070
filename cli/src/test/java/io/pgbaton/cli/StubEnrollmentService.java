package io.pgbaton.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.pgbaton.authority.CredentialsIssuer;
import io.pgbaton.authority.SecurityDirectory;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.renewal.JoinRequest;
import io.pgbaton.credentials.renewal.RenewalRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;

/// Serves the failover service's enrollment endpoints over TLS.
record StubEnrollmentService(HttpsServer server) implements AutoCloseable {
    static {
        // Nagle's algorithm would delay each response by 40 ms.
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    /// Starts the failover service `s1` on a free port, and makes it the issuer of later tokens and renewals.
    static StubEnrollmentService start(Path caDirectory) throws IOException {
        SecurityDirectory fleet = new SecurityDirectory(caDirectory);
        CredentialsDirectory credentials = new CredentialsDirectory(caDirectory.resolve("failover-s1"));
        CredentialsIssuer issuer = new CredentialsIssuer(fleet.authority(), InstantSource.system());
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(new LiveCredentials(credentials).context()));

        server.createContext(
                "/api/v1/credentials/trust", http -> answer(http, new CredentialsIssuer.Issued(issuer.trusted())));
        server.createContext(
                "/api/v1/credentials/join", http -> answer(http, issuer.join(read(http, JoinRequest.class))));
        server.createContext(
                "/api/v1/credentials/renew", http -> answer(http, issuer.renew(read(http, RenewalRequest.class))));
        server.start();
        Files.writeString(
                fleet.authority().issuer(),
                "https://localhost:" + server.getAddress().getPort());
        fleet.refreshComponents();
        return new StubEnrollmentService(server);
    }

    private static <T> T read(HttpExchange http, Class<T> type) throws IOException {
        if (JsonCodec.read(http.getRequestBody().readAllBytes(), type) instanceof JsonCodec.Known<T>(T record)) {
            return record;
        }
        throw new IOException("invalid " + type.getSimpleName());
    }

    private static void answer(HttpExchange http, CredentialsIssuer.Result answer) throws IOException {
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
