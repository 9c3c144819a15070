package io.pgbaton.authority;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.renewal.CredentialsFetcher;
import io.pgbaton.credentials.renewal.JoinToken;
import io.pgbaton.credentials.renewal.KeyPairs;
import io.pgbaton.credentials.renewal.NodeEnrollment;
import io.pgbaton.credentials.renewal.RenewalRequest;
import io.pgbaton.credentials.renewal.SigningRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Less privileged components and keys cannot act as the failover service.
class IssuerImpersonationTest {

    @TempDir
    private Path temporary;

    private TestCa fleet;

    @BeforeEach
    void create() throws Exception {
        fleet = new TestCa(temporary.resolve("fleet"));
    }

    /// The notifier's certificate is valid for the same host name.
    private IssuerServer notifierOnThePort() throws IOException {
        return new IssuerServer(
                fleet, fleet.credentialsFor(new Identity.Service("prod", Identity.Kind.NOTIFIER, "s1")));
    }

    @Test
    void doesNotSendJoinTokenToNotifier() throws IOException {
        try (IssuerServer _ = notifierOnThePort()) {
            JoinTokens tokens = new JoinTokens(fleet.directory.authority(), fleet);
            JoinToken token = tokens.create(TestCa.ORDERS, new NodeId(1), List.of(), JoinTokens.DEFAULT_VALIDITY);

            assertThatThrownBy(() -> new NodeEnrollment(token)
                            .join(
                                    Optional.empty(),
                                    List.of("db1"),
                                    new CredentialsDirectory(temporary.resolve("host"))))
                    .hasMessageContaining("the server's certificate belongs to pgbaton://prod/service/notifier/s1");
            assertThat(tokens.open()).as("the token is unused").hasSize(1);
        }
    }

    @Test
    void doesNotAcceptTrustMaterialFromNotifier() throws IOException {
        try (IssuerServer _ = notifierOnThePort()) {
            CredentialsDirectory node = fleet.credentialsFor(TestCa.node(1));
            CertificateAuthority.createNext(fleet.directory.authority(), fleet);

            assertThat(new CredentialsFetcher(new LiveCredentials(node), fleet).run(false))
                    .get()
                    .asString()
                    .contains("not the tls.crt of a failover service");
            assertThat(PemFile.certificates(node.authorities())).hasSize(1);
        }
    }

    @Test
    void decisionKeyCannotRenewOrFetchHeartbeatKeys() {
        Credentials stolen = Credentials.read(fleet.credentialsFor(TestCa.FAILOVER));
        CredentialsIssuer issuer = new CredentialsIssuer(fleet.directory.authority(), fleet);
        List<byte[]> wanted = List.of(SigningRequest.of(KeyPairs.forTls(), List.of()));

        for (List<byte[]> requests : List.of(wanted, List.<byte[]>of())) {
            assertThat(issuer.renew(RenewalRequest.of(stolen.records(), fleet.millis(), requests)))
                    .asString()
                    .contains("not with a decision key");
        }
        assertThat(issuer.renew(RenewalRequest.of(stolen.tls(), fleet.millis(), wanted)))
                .isInstanceOf(CredentialsIssuer.Issued.class);
    }
}
