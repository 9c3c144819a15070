package io.pgbaton.authority.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.authority.Authority;
import io.pgbaton.authority.NewFleet;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.CredentialsFolder;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.renewal.CredentialsFetch;
import io.pgbaton.credentials.renewal.FreshKeys;
import io.pgbaton.credentials.renewal.JoinToken;
import io.pgbaton.credentials.renewal.NodeEnrolment;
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
class FalseIssuerTest {

    @TempDir
    private Path temporary;

    private NewFleet fleet;

    @BeforeEach
    void create() throws Exception {
        fleet = new NewFleet(temporary.resolve("fleet"));
    }

    /// The notifier's certificate is valid for the same host name.
    private IssuerServer notifierOnThePort() throws IOException {
        return new IssuerServer(fleet, fleet.part(new Identity.Service("prod", Identity.Kind.NOTIFIER, "s1")));
    }

    @Test
    void doesNotSendJoinTokenToNotifier() throws IOException {
        try (IssuerServer _ = notifierOnThePort()) {
            JoinTokens tokens = new JoinTokens(fleet.folder.authority(), fleet);
            JoinToken token = tokens.create(NewFleet.ORDERS, new NodeId(1), List.of(), JoinTokens.USUAL_LIFE);

            assertThat(new NodeEnrolment(token)
                            .join(Optional.empty(), List.of("db1"), new CredentialsFolder(temporary.resolve("host"))))
                    .asString()
                    .contains("the server's certificate belongs to pgbaton://prod/service/notifier/s1");
            assertThat(tokens.open()).as("the token is unused").hasSize(1);
        }
    }

    @Test
    void doesNotAcceptTrustMaterialFromNotifier() throws IOException {
        try (IssuerServer _ = notifierOnThePort()) {
            CredentialsFolder node = fleet.part(NewFleet.node(1));
            Authority.createNext(fleet.folder.authority(), fleet);

            assertThat(new CredentialsFetch(new LiveCredentials(node), fleet).run(false))
                    .get()
                    .asString()
                    .contains("not the tls.crt of a failover service");
            assertThat(PemFile.certificates(node.authorities())).hasSize(1);
        }
    }

    @Test
    void decisionKeyCannotRenewOrFetchHeartbeatKeys() {
        Credentials stolen = Credentials.read(fleet.part(NewFleet.FAILOVER));
        CredentialsIssuer issuer = new CredentialsIssuer(fleet.folder.authority(), fleet);
        List<byte[]> wanted = List.of(SigningRequest.of(FreshKeys.forTls(), List.of()));

        for (List<byte[]> requests : List.of(wanted, List.<byte[]>of())) {
            assertThat(issuer.renew(RenewalRequest.of(stolen.records(), fleet.millis(), requests)))
                    .asString()
                    .contains("not with a decision key");
        }
        assertThat(issuer.renew(RenewalRequest.of(stolen.tls(), fleet.millis(), wanted)))
                .isInstanceOf(CredentialsIssuer.Issued.class);
    }
}
