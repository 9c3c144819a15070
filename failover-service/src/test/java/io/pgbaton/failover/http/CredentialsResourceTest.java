package io.pgbaton.failover.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.JoinTokens;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.renewal.IssuedCredentials;
import io.pgbaton.credentials.renewal.JoinRequest;
import io.pgbaton.credentials.renewal.JoinToken;
import io.pgbaton.credentials.renewal.KeyPairs;
import io.pgbaton.credentials.renewal.SigningRequest;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Calls the resource methods directly, as Quarkus does.
class CredentialsResourceTest {

    private static CredentialsResource resource(Optional<CaDirectory> directory) {
        return new CredentialsResource(new LocalCertificateAuthority(directory, (_, _, _, _) -> {}));
    }

    private static String body(Response response) {
        return new String((byte[]) response.getEntity(), StandardCharsets.UTF_8);
    }

    private static void assertError(Response response, int status, String message) {
        assertThat(response.getStatus()).isEqualTo(status);
        assertThat(body(response)).startsWith("{\"error\":\"").contains(message);
    }

    @Test
    void nodeJoinsWithTokenOnly(@TempDir Path path) throws Exception {
        CaDirectory directory = new CaDirectory(path.resolve("authority"));
        CertificateAuthority.create(directory, "prod", InstantSource.system());
        Files.writeString(directory.issuer(), "https://s1:8741");
        JoinToken token = new JoinTokens(directory, InstantSource.system())
                .create(new ClusterId("orders"), new NodeId(1), List.of(), JoinTokens.DEFAULT_VALIDITY);
        CredentialsResource resource = resource(Optional.of(directory));
        String request = new String(
                JsonCodec.write(new JoinRequest(
                        token.id(), token.secret(), null, null, SigningRequest.of(KeyPairs.forTls(), List.of("db1")))),
                StandardCharsets.UTF_8);

        Response joined = resource.join(request);

        assertThat(joined.getStatus()).as(body(joined)).isEqualTo(200);
        assertThat(JsonCodec.read((byte[]) joined.getEntity(), IssuedCredentials.class))
                .isInstanceOf(JsonCodec.Known.class);
        assertError(resource.join(request), 403, "has already been used");
        assertError(resource.join("{}"), 400, "is not a valid JoinRequest");
        assertError(resource.renew("nonsense"), 400, "is not a valid RenewalRequest");
        assertThat(resource.trust().getStatus()).isEqualTo(200);
    }

    @Test
    void returnsNotFoundWithoutCa() {
        assertError(resource(Optional.empty()).trust(), 404, "pgbaton.security.authority is not set");
    }

    @Test
    void returnsServiceUnavailableWhenCaIsUnreadable(@TempDir Path path) {
        assertError(resource(Optional.of(new CaDirectory(path))).trust(), 503, "failed to read");
    }
}
