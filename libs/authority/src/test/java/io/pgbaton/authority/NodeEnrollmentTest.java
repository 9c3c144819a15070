package io.pgbaton.authority;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.renewal.CertificateHosts;
import io.pgbaton.credentials.renewal.CredentialsFetcher;
import io.pgbaton.credentials.renewal.JoinRequest;
import io.pgbaton.credentials.renewal.JoinToken;
import io.pgbaton.credentials.renewal.KeyPairs;
import io.pgbaton.credentials.renewal.NodeEnrollment;
import io.pgbaton.credentials.renewal.SigningRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests enrollment and renewal over real TLS.
class NodeEnrollmentTest {

    private static final List<String> DB1 = List.of("db1.example.org");

    @TempDir
    private Path temporary;

    private TestCa fleet;
    private JoinTokens tokens;

    @AutoClose
    private IssuerServer server;

    private CredentialsDirectory host;

    @BeforeEach
    void start() throws Exception {
        fleet = new TestCa(temporary.resolve("fleet"));
        tokens = new JoinTokens(fleet.directory.authority(), fleet);
        server = new IssuerServer(fleet);
        host = new CredentialsDirectory(temporary.resolve("host/credentials"));
    }

    private JoinToken token(int node, String... hosts) {
        return tokens.create(TestCa.ORDERS, new NodeId(node), List.of(hosts), JoinTokens.DEFAULT_VALIDITY);
    }

    private void enroll(JoinToken token, int node, List<String> hosts) throws NodeEnrollment.Failure {
        new NodeEnrollment(JoinToken.parse(token.encoded()))
                .join(Optional.of(new NodeEnrollment.ConfiguredNode(TestCa.ORDERS, new NodeId(node))), hosts, host);
    }

    private static void assertRefused(ThrowingCallable enrollment, String reason) {
        assertThatThrownBy(enrollment)
                .isInstanceOf(NodeEnrollment.Failure.class)
                .hasMessageContaining(reason);
    }

    @Test
    void enrollmentWritesCompleteCredentials() throws Exception {
        JoinToken token = token(1);

        enroll(token, 1, DB1);

        Credentials enrolled = Credentials.read(host);
        assertThat(enrolled.identity()).isEqualTo(TestCa.node(1));
        assertThat(CertificateHosts.of(enrolled.tls().certificate())).containsExactly("db1.example.org");
        assertThat(enrolled.heartbeats().keys()).hasSize(2);
        assertThat(Files.readString(host.issuer())).isEqualTo(server.url() + "\n");
        assertThat(new CaJournal(fleet.directory.authority(), fleet).from(0).entries())
                .singleElement()
                .satisfies(entry -> assertThat(entry.kind()).isEqualTo("node_enrolled"));
        assertThat(Files.readString(fleet.directory.authority().journal())).doesNotContain(token.secret());
    }

    @Test
    void tokenCanBeUsedOnlyOnce() throws Exception {
        JoinToken token = token(1);
        enroll(token, 1, DB1);

        assertRefused(() -> enroll(token, 1, DB1), "has already been used");
    }

    @Test
    void onlyOneConcurrentJoinSucceeds() throws Exception {
        JoinToken token = token(1);
        CredentialsIssuer issuer = new CredentialsIssuer(fleet.directory.authority(), fleet);
        Callable<CredentialsIssuer.Result> join = () -> issuer.join(
                new JoinRequest(token.id(), token.secret(), null, null, SigningRequest.of(KeyPairs.forTls(), DB1)));
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(executor.invokeAll(Collections.nCopies(16, join)))
                    .extracting(Future::resultNow)
                    .filteredOn(CredentialsIssuer.Issued.class::isInstance)
                    .hasSize(1);
        }
    }

    @Test
    void onlyTheSameHostCanRepeatAnEnrollmentWhoseResponseWasLost() throws Exception {
        JoinToken token = token(1);
        server.losesResponses = true;
        assertRefused(() -> enroll(token, 1, DB1), "unreachable");
        server.losesResponses = false;

        assertRefused(
                () -> new NodeEnrollment(token)
                        .join(Optional.empty(), DB1, new CredentialsDirectory(temporary.resolve("other"))),
                "has already been used");
        enroll(token, 1, DB1);
        assertThat(host.path().resolve("pending.key")).doesNotExist();
    }

    @Test
    void tokenIsBoundToOneNode() throws Exception {
        JoinToken token = token(1);

        assertRefused(() -> enroll(token, 2, DB1), "is for node 1 of cluster orders, but this is node 2");
        // The token is still valid.
        enroll(token, 1, DB1);
    }

    @Test
    void matchesTokenAddressInAnyNotation() throws Exception {
        enroll(token(1, "2001:db8::5"), 1, List.of("2001:db8:0:0::5"));
    }

    @Test
    void tokenExpiresAfterOneHour() {
        JoinToken token = token(1);
        fleet.advance(Duration.ofMinutes(61));

        assertRefused(() -> enroll(token, 1, DB1), "expired at");
        assertThat(tokens.open()).isEmpty();
    }

    @Test
    void wrongSecretLooksLikeUnknownToken() {
        JoinToken token = token(1);
        JoinToken guessed = new JoinToken(token.issuer(), token.authority(), token.id(), "0".repeat(64));
        JoinToken pathTraversal = new JoinToken(token.issuer(), token.authority(), "../fleet.key", "");

        assertRefused(() -> enroll(guessed, 1, DB1), "unknown join token");
        assertRefused(() -> enroll(pathTraversal, 1, DB1), "unknown join token");
    }

    @Test
    void rejectsServiceOfAnotherFleet() {
        JoinToken token = token(1);
        JoinToken other = new JoinToken(token.issuer(), "0".repeat(64), token.id(), token.secret());

        assertRefused(() -> enroll(other, 1, DB1), "its CA does not match");
        assertThat(tokens.open()).as("the token is unused").hasSize(1);
    }

    @Test
    void refusesPlainHttpToRemoteHost() {
        JoinToken token = token(1);
        JoinToken plain =
                new JoinToken("http://services.example.org:8741", token.authority(), token.id(), token.secret());

        assertRefused(() -> enroll(plain, 1, DB1), "must start with https://");
    }

    @Test
    void rejectsHostNameOfAnotherIdentity() throws Exception {
        enroll(token(1), 1, DB1);

        assertRefused(
                () -> enroll(token(2), 2, DB1),
                "db1.example.org is already in the certificate of pgbaton://prod/node/orders/1");
        assertRefused(
                () -> enroll(token(3, "*.db.example.org"), 3, DB1),
                "is valid for *.db.example.org, but not for db1.example.org");
        // The token explicitly allows a second node on this host.
        enroll(token(2, "db1.*"), 2, DB1);
    }

    /// Creates a signing request with OpenSSL, with arbitrary subject alternative names.
    private byte[] requestFor(String names) throws Exception {
        Path request = temporary.resolve("request");
        String arguments = "req -new -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -outform DER"
                + " -subj /CN=failover -keyout " + temporary.resolve("key") + " -out " + request
                + " -addext subjectAltName=" + names;
        assertThat(OpenSsl.run((Object[]) arguments.split(" ", -1)).exitCode()).isZero();
        return Files.readAllBytes(request);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"IP:10.0.0.5", "DNS:010.0.0.5", "IP:2001:db8::5", "DNS:2001:DB8:0::5", "DNS:S1.example.org"})
    void detectsTakenAddressInAnyNotation(String name) throws Exception {
        List<String> services = List.of("10.0.0.5", "2001:db8::5", "s1.example.org");
        fleet.authority().issue(TestCa.FAILOVER, KeyPairs.forTls().getPublic(), services, Duration.ofDays(1));
        JoinToken token = token(1);

        assertThat(new CredentialsIssuer(fleet.directory.authority(), fleet)
                        .join(new JoinRequest(token.id(), token.secret(), null, null, requestFor(name))))
                .isInstanceOf(CredentialsIssuer.Refused.class);
    }

    @Test
    void limitsJournalEntriesForRepeatedRefusals() {
        JoinToken token = token(1);
        CredentialsIssuer issuer = new CredentialsIssuer(fleet.directory.authority(), fleet);
        JoinRequest wrong = new JoinRequest(token.id(), token.secret(), TestCa.ORDERS, new NodeId(2), new byte[0]);
        for (int time = 0; time < 30; time++) {
            assertThat(issuer.join(wrong)).isInstanceOf(CredentialsIssuer.Refused.class);
        }

        assertThat(fleet.directory.authority().journal()).content().hasLineCount(10);
    }

    @Test
    void rejectsInvalidSigningRequests() throws Exception {
        JoinToken token = token(1);
        CredentialsIssuer issuer = new CredentialsIssuer(fleet.directory.authority(), fleet);

        assertThat(issuer.join(new JoinRequest(
                        token.id(), token.secret(), null, null, requestFor("URI:pgbaton://prod/service/failover/s1"))))
                .asString()
                .contains("may contain only host names and IP addresses");
        assertThat(issuer.join(new JoinRequest(
                        token.id(), token.secret(), null, null, "nonsense".getBytes(StandardCharsets.UTF_8))))
                .asString()
                .contains("invalid signing request");
        byte[] forged = SigningRequest.of(KeyPairs.forTls(), DB1);
        forged[forged.length - 1] ^= 1;
        assertThat(issuer.join(new JoinRequest(token.id(), token.secret(), null, null, forged)))
                .isInstanceOf(CredentialsIssuer.Refused.class);
    }

    @Test
    void componentRenewsWithCurrentCertificate() throws Exception {
        enroll(token(1), 1, DB1);
        LiveCredentials credentials = new LiveCredentials(host);
        Credentials before = credentials.current();

        assertThat(new CredentialsFetcher(credentials, fleet).run(false)).isEmpty();
        assertThat(Credentials.read(host).tls().certificate())
                .isEqualTo(before.tls().certificate());
        assertThat(new CredentialsFetcher(credentials, fleet).run(true)).isEmpty();

        Credentials after = Credentials.read(host);
        assertThat(after.identity()).isEqualTo(before.identity());
        assertThat(after.tls().certificate().getPublicKey())
                .isNotEqualTo(before.tls().certificate().getPublicKey());
        assertThat(CertificateHosts.of(after.tls().certificate())).containsExactly("db1.example.org");
    }

    @Test
    void failoverServiceRenewsDecisionKeys() {
        CredentialsDirectory service = fleet.credentialsFor(TestCa.FAILOVER);
        var decisions = PemFile.certificates(service.decisionCertificate());

        assertThat(new CredentialsFetcher(new LiveCredentials(service), fleet).run(true))
                .isEmpty();

        assertThat(PemFile.certificates(service.decisionCertificate())).isNotEqualTo(decisions);
        assertThat(Credentials.read(service)
                        .records()
                        .certificate()
                        .getPublicKey()
                        .getAlgorithm())
                .isEqualTo("EdDSA");
    }

    @Test
    void refusesToRenewRevokedOrExpiredCertificate() throws Exception {
        enroll(token(1), 1, DB1);
        // With a stopped clock, every request uses the first certificate.
        LiveCredentials credentials = new LiveCredentials(host, () -> 0);
        CredentialsFetcher fetch = new CredentialsFetcher(credentials, fleet);
        fleet.advance(Duration.ofDays(91));
        assertThat(fetch.run(true))
                .get()
                .asString()
                .contains("it is valid only from")
                .contains("Enroll this component again");

        new Readmission(fleet.directory.authority(), fleet).open(Duration.ofHours(2));
        assertThat(fetch.run(true)).as("during the readmission window").isEmpty();
        fleet.advance(Duration.ofDays(91));
        assertThat(fetch.run(true)).get().asString().contains("--readmit");
        fleet.advance(Duration.ofDays(-182));
        fleet.authority()
                .revoke(List.of(credentials.current().tls().certificate().getSerialNumber()));
        assertThat(fetch.run(true)).get().asString().contains("it is revoked");
        assertThat(fetch.run(false)).get().asString().contains("it is revoked");
    }
}
