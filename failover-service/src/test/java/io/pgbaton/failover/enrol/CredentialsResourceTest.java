package io.pgbaton.failover.enrol;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.authority.Authority;
import io.pgbaton.authority.AuthorityFolder;
import io.pgbaton.authority.join.JoinTokens;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.renewal.FreshKeys;
import io.pgbaton.credentials.renewal.IssuedCredentials;
import io.pgbaton.credentials.renewal.JoinRequest;
import io.pgbaton.credentials.renewal.JoinToken;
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

    private static CredentialsResource resource(Optional<AuthorityFolder> folder) {
        return new CredentialsResource(new FleetAuthority(folder, (_, _, _, _) -> {}));
    }

    private static String body(Response response) {
        return new String((byte[]) response.getEntity(), StandardCharsets.UTF_8);
    }

    private static void assertError(Response response, int status, String why) {
        assertThat(response.getStatus()).isEqualTo(status);
        assertThat(body(response)).startsWith("{\"error\":\"").contains(why);
    }

    @Test
    void nodeJoinsWithTokenOnly(@TempDir Path path) throws Exception {
        AuthorityFolder folder = new AuthorityFolder(path.resolve("authority"));
        Authority.create(folder, "prod", InstantSource.system());
        Files.writeString(folder.issuer(), "https://s1:8741");
        JoinToken token = new JoinTokens(folder, InstantSource.system())
                .create(new ClusterId("orders"), new NodeId(1), List.of(), JoinTokens.USUAL_LIFE);
        CredentialsResource resource = resource(Optional.of(folder));
        String request = new String(
                JsonCodec.write(new JoinRequest(
                        token.id(), token.secret(), null, null, SigningRequest.of(FreshKeys.forTls(), List.of("db1")))),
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
        assertError(resource(Optional.of(new AuthorityFolder(path))).trust(), 503, "failed to read");
    }
}
