package io.pgbaton.authority;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.credentials.ControlHosts;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.renewal.CaCopy;
import io.pgbaton.credentials.renewal.ControlHostRequest;
import io.pgbaton.credentials.renewal.JoinToken;
import io.pgbaton.credentials.renewal.KeyPairs;
import io.pgbaton.credentials.renewal.RenewalRequest;
import io.pgbaton.credentials.renewal.SigningRequest;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CaReplicationTest {

    @TempDir
    private Path directory;

    private TestCa fleet;
    private CaDirectory first;
    private CaDirectory second;
    private JoinToken token;

    @BeforeEach
    void growToTwoHosts() throws Exception {
        fleet = new TestCa(directory.resolve("s1"));
        first = fleet.directory.authority();
        first.localHost().write("s1");
        ControlHosts.of("s1").storeIn(first.path());
        Files.writeString(first.controlLayout(), "{}");
        token = new ControlAdmissions(first, fleet).invite(fleet.instant().plusSeconds(600));
        second = new CaDirectory(directory.resolve("s2"));
        second.localHost().write("s2");
        new CaMerge(second, fleet)
                .apply(
                        "s1",
                        ((JsonCodec.Known<CaCopy>)
                                        JsonCodec.read(JsonCodec.write(admit("s2", "s2", false)), CaCopy.class))
                                .value());
    }

    private CaCopy admit(String host, String nonce, boolean dryRun) {
        return new ControlAdmissions(first, fleet)
                .admit(new ControlHostRequest(token.id(), token.secret(), host, nonce, dryRun));
    }

    private void copy(CaDirectory from, CaDirectory to) {
        new CaMerge(to, fleet)
                .apply(
                        from.localHost().read().orElseThrow(),
                        new CaCopy(
                                from.controlHosts().orElseThrow(),
                                new CaExport(from, fleet).partsSince(Map.of()),
                                null));
    }

    private RenewalRequest signed(CredentialsDirectory caller, byte[] content) {
        return RenewalRequest.of(Credentials.read(caller).tls(), fleet.millis(), List.of(content));
    }

    @Test
    void tokenAdmitsOnlyTheMissingHostsUntilItExpires() {
        assertThat(admit("s2", "s2", false).hosts().names()).containsExactly("s1", "s2");
        assertThatThrownBy(() -> admit("s2", "other", false)).hasMessageContaining("already a control host");
        assertThatThrownBy(() -> admit("s9", "s2", false)).hasMessageContaining("has used the token");
        assertThat(admit("s9", "s9", true).parts().getFirst().files()).containsOnlyKeys("control-layout.json");
        assertThat(admit("s3", "s3", false).hosts().lastId()).isEqualTo(3);
        assertThatThrownBy(() -> admit("s4", "s4", false)).hasMessageContaining("used up");
        fleet.advance(Duration.ofHours(1));
        assertThatThrownBy(() -> admit("s3", "s3", false)).hasMessageContaining("expired");
    }

    @Test
    void onlyTheFailoverServiceOfAControlHostGetsFiles() {
        byte[] nothing = JsonCodec.write(new CaCopy.Versions(Map.of()));
        CaExport export = new CaExport(first, fleet);
        for (Identity other : List.of(
                TestCa.node(1),
                new Identity.Service("prod", Identity.Kind.MONITOR, "s2"),
                new Identity.Service("prod", Identity.Kind.FAILOVER, "s9"))) {
            assertThat(export.changes(signed(fleet.credentialsFor(other), nothing))
                            .parts())
                    .isEmpty();
        }
        CredentialsDirectory failover = fleet.credentialsFor(TestCa.FAILOVER);
        assertThat(export.changes(signed(failover, SigningRequest.of(KeyPairs.forTls(), List.of())))
                        .parts())
                .isEmpty();
        List<CaCopy.Part> all = export.changes(signed(failover, nothing)).parts();
        assertThat(all.getFirst().files()).containsKey("fleet.key");
        assertThat(export.partsSince(all.stream().collect(Collectors.toMap(CaCopy.Part::key, CaCopy.Part::version))))
                .isEmpty();
    }

    @Test
    void renewalOnAnOutdatedReplicaDoesNotEscapeARevocation() {
        CredentialsDirectory node = fleet.credentialsFor(TestCa.node(1));
        fleet.authority().revoke(List.of(PemFile.certificate(node.certificate()).getSerialNumber()));
        assertThat(new CredentialsIssuer(second, fleet)
                        .renew(signed(node, SigningRequest.of(KeyPairs.forTls(), List.of()))))
                .isInstanceOf(CredentialsIssuer.Issued.class);

        copy(second, first);
        copy(first, second);

        assertThat(new IssuedCertificates(second).revoked()).hasSize(2);
        assertThat(new IssuedCertificates(first).notRevoked(TestCa.node(1))).isEmpty();
    }

    @Test
    void formerCaHostFollowsItsSuccessorButKeepsItsRevocations() {
        assertThatThrownBy(() -> new ControlAdmissions(second, fleet).invite(fleet.instant()))
                .hasMessageContaining("CA host, s1");
        second.controlHosts().orElseThrow().promoting("s2", fleet.instant()).storeIn(second.path());
        fleet.authority().revoke(List.of(BigInteger.TEN));
        first.lifetime().write(600L);
        CertificateAuthority.createNext(second, fleet);

        copy(second, first);
        copy(first, second);

        assertThat(first.isReplica()).isTrue();
        assertThat(first.nextKey()).hasSameBinaryContentAs(second.nextKey());
        assertThat(first.lifetime().path()).doesNotExist();
        assertThat(first.issuer()).content().startsWith("https://s2:8741,");
        assertThat(new IssuedCertificates(second).revoked()).containsExactly(BigInteger.TEN);
    }

    @Test
    void withdrawnTokensAreDeletedButALostKeyIsNot() throws IOException {
        assertThat(new SharedJoinTokens(first, fleet).withdrawAll()).isOne();
        Files.delete(first.key());
        copy(second, first);
        copy(first, second);

        assertThat(second.path().resolve("shared-joins")).isEmptyDirectory();
        assertThat(second.key()).exists();
    }

    @Test
    void listReplacesOnlyTheAddressesOfControlHosts() {
        ControlHosts hosts = ControlHosts.of("s1").with("s2").with("s3").retaining(name -> !name.equals("s1"));

        assertThat(hosts.brokers("s1:8745")).isEqualTo("s2:8745,s3:8745");
        assertThat(hosts.brokers("kafka:9093")).isEqualTo("kafka:9093");
        assertThat(hosts.addedTo(Map.of("PGBATON_MONITOR_URL", "https://s1:8742,https://s3:8742")))
                .containsValue("https://s3:8742,https://s2:8742,https://s1:8742");
    }
}
