package io.pgbaton.fleet.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.plan.ServiceKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.util.Base64;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("tools")
class SandboxCaTest {

    private static final FleetPlan PLAN = FleetPlan.defaults(21_000, 1);

    @TempDir
    private static Path root;

    private static FleetDirectory folder;

    @BeforeAll
    static void createCa() {
        folder = new FleetDirectory(root);
        SandboxCa.create(PLAN, folder);
    }

    @Test
    void issuesDistinctIdentityToEachComponent() {
        NodePlan node = PLAN.node("orders/n2");
        ServiceInstance failover = ServiceInstance.first(ServiceKind.FAILOVER);

        assertThat(identityIn(folder.credentials(node))).isEqualTo("pgbaton://sandbox/node/orders/2");
        assertThat(identityIn(folder.credentials(failover))).isEqualTo("pgbaton://sandbox/service/failover/s1");
        assertThat(identityIn(folder.serverCredentials(folder.broker(1))))
                .isEqualTo("pgbaton://sandbox/server/kafka-1");
        assertThat(identityIn(folder.operatorCredentials())).isEqualTo("pgbaton://sandbox/person/admin/admin/*");
    }

    @Test
    void linksServerCertificateNextToDataDirectory() {
        NodePlan node = PLAN.node("orders/n2");

        assertThat(folder.dataDirectory(node).resolve("../credentials/tls.crt").normalize())
                .hasSameTextualContentAs(folder.credentials(node).resolve("tls.crt"));
    }

    @Test
    void restrictsKeyFilesToOwner() throws IOException {
        try (var files = Files.walk(root)) {
            assertThat(files.filter(file -> file.toString().matches(".*(key|keys|pem|token)")))
                    .hasSizeGreaterThan(12)
                    .allSatisfy(file -> assertThat(Files.getPosixFilePermissions(file))
                            .allMatch(permission -> permission.name().startsWith("OWNER_")));
        }
    }

    @Test
    void issuesTokenThatVerifiesWithTokenCertificate() throws IOException, GeneralSecurityException {
        String[] parts = Files.readString(folder.token()).split("\\.", -1);
        JsonNode head = decoded(parts[0]);
        JsonNode claims = decoded(parts[1]);
        Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
        signature.initVerify(
                PemFile.certificates(folder.caDirectory().resolve("token.crt")).getFirst());
        signature.update((parts[0] + "." + parts[1]).getBytes(StandardCharsets.US_ASCII));

        assertThat(signature.verify(Base64.getUrlDecoder().decode(parts[2]))).isTrue();
        assertThat(head.get("alg").asText()).isEqualTo("ES256");
        assertThat(claims.get("iss").asText()).isEqualTo("sandbox");
        assertThat(claims.get("role").asText()).isEqualTo("admin");
    }

    private static JsonNode decoded(String part) throws IOException {
        return JsonCodec.mapper().readTree(Base64.getUrlDecoder().decode(part));
    }

    private static String identityIn(Path credentials) {
        return Credentials.read(new CredentialsDirectory(credentials))
                .identity()
                .uri();
    }
}
