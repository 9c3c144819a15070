package io.pgbaton.authority.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.authority.AuthorityJournal;
import io.pgbaton.authority.NewFleet;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.CredentialsFolder;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.renewal.CertificateHosts;
import io.pgbaton.credentials.renewal.CredentialsFetch;
import io.pgbaton.credentials.renewal.FreshKeys;
import io.pgbaton.credentials.renewal.JoinRequest;
import io.pgbaton.credentials.renewal.JoinToken;
import io.pgbaton.credentials.renewal.NodeEnrolment;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests enrollment and renewal over real TLS.
class NodeEnrolmentTest {

    private static final List<String> DB1 = List.of("db1.example.org");

    @TempDir
    private Path temporary;

    private NewFleet fleet;
    private JoinTokens tokens;
    private IssuerServer server;
    private CredentialsFolder host;

    @BeforeEach
    void start() throws Exception {
        fleet = new NewFleet(temporary.resolve("fleet"));
        tokens = new JoinTokens(fleet.folder.authority(), fleet);
        server = new IssuerServer(fleet);
        host = new CredentialsFolder(temporary.resolve("host/credentials"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private JoinToken token(int node, String... hosts) {
        return tokens.create(NewFleet.ORDERS, new NodeId(node), List.of(hosts), JoinTokens.USUAL_LIFE);
    }

    private NodeEnrolment.Outcome enrol(JoinToken token, int node, List<String> hosts) {
        return new NodeEnrolment(JoinToken.parse(token.written()))
                .join(Optional.of(new NodeEnrolment.Place(NewFleet.ORDERS, new NodeId(node))), hosts, host);
    }

    private static void assertRefused(NodeEnrolment.Outcome outcome, String why) {
        assertThat(outcome)
                .isInstanceOf(NodeEnrolment.NotEnrolled.class)
                .asString()
                .contains(why);
    }

    @Test
    void enrollmentWritesCompleteCredentials() throws Exception {
        JoinToken token = token(1);

        assertThat(enrol(token, 1, DB1)).isInstanceOf(NodeEnrolment.Enrolled.class);

        Credentials own = Credentials.read(host);
        assertThat(own.identity()).isEqualTo(NewFleet.node(1));
        assertThat(CertificateHosts.of(own.tls().certificate())).containsExactly("db1.example.org");
        assertThat(own.heartbeats().keys()).hasSize(2);
        assertThat(Files.readString(host.issuer())).isEqualTo(server.url() + "\n");
        assertThat(new AuthorityJournal(fleet.folder.authority(), fleet).from(0).entries())
                .singleElement()
                .satisfies(entry -> assertThat(entry.kind()).isEqualTo("node_enrolled"));
        assertThat(Files.readString(fleet.folder.authority().journal())).doesNotContain(token.secret());
    }

    @Test
    void tokenCanBeUsedOnlyOnce() {
        JoinToken token = token(1);
        enrol(token, 1, DB1);

        assertRefused(enrol(token, 1, DB1), "has already been used");
    }

    @Test
    void onlyOneConcurrentJoinSucceeds() throws Exception {
        JoinToken token = token(1);
        CredentialsIssuer issuer = new CredentialsIssuer(fleet.folder.authority(), fleet);
        Callable<CredentialsIssuer.Answer> join = () -> issuer.join(
                new JoinRequest(token.id(), token.secret(), null, null, SigningRequest.of(FreshKeys.forTls(), DB1)));
        try (ExecutorService crowd = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(crowd.invokeAll(Collections.nCopies(16, join)))
                    .extracting(Future::resultNow)
                    .filteredOn(CredentialsIssuer.Issued.class::isInstance)
                    .hasSize(1);
        }
    }

    @Test
    void tokenIsBoundToOneNode() {
        JoinToken token = token(1);

        assertRefused(enrol(token, 2, DB1), "is for node 1 of cluster orders, but this is node 2");
        assertThat(enrol(token, 1, DB1)).as("the token is still valid").isInstanceOf(NodeEnrolment.Enrolled.class);
    }

    @Test
    void matchesTokenAddressInAnyNotation() {
        assertThat(enrol(token(1, "2001:db8::5"), 1, List.of("2001:db8:0:0::5")))
                .isInstanceOf(NodeEnrolment.Enrolled.class);
    }

    @Test
    void tokenExpiresAfterOneHour() {
        JoinToken token = token(1);
        fleet.later(Duration.ofMinutes(61));

        assertRefused(enrol(token, 1, DB1), "expired at");
        assertThat(tokens.open()).isEmpty();
    }

    @Test
    void wrongSecretLooksLikeUnknownToken() {
        JoinToken token = token(1);
        JoinToken guessed = new JoinToken(token.issuer(), token.authority(), token.id(), "0".repeat(64));
        JoinToken climbing = new JoinToken(token.issuer(), token.authority(), "../fleet.key", "");

        assertRefused(enrol(guessed, 1, DB1), "unknown join token");
        assertRefused(enrol(climbing, 1, DB1), "unknown join token");
    }

    @Test
    void rejectsServiceOfAnotherFleet() {
        JoinToken token = token(1);
        JoinToken other = new JoinToken(token.issuer(), "0".repeat(64), token.id(), token.secret());

        assertRefused(enrol(other, 1, DB1), "its CA does not match");
        assertThat(tokens.open()).as("the token is unused").hasSize(1);
    }

    @Test
    void refusesPlainHttpToRemoteHost() {
        JoinToken token = token(1);
        JoinToken plain =
                new JoinToken("http://services.example.org:8741", token.authority(), token.id(), token.secret());

        assertRefused(enrol(plain, 1, DB1), "must start with https://");
    }

    @Test
    void rejectsHostNameOfAnotherIdentity() {
        assertThat(enrol(token(1), 1, DB1)).isInstanceOf(NodeEnrolment.Enrolled.class);

        assertRefused(
                enrol(token(2), 2, DB1), "db1.example.org is already in the certificate of pgbaton://prod/node/orders/1");
        assertRefused(
                enrol(token(3, "*.db.example.org"), 3, DB1), "is valid for *.db.example.org, but not for db1.example.org");
        assertThat(enrol(token(2, "db1.*"), 2, DB1))
                .as("the token explicitly allows a second node on this host")
                .isInstanceOf(NodeEnrolment.Enrolled.class);
    }

    /// Creates a signing request with OpenSSL, with arbitrary subject alternative names.
    private byte[] requestFor(String names) throws Exception {
        Path request = temporary.resolve("request");
        String make = "openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -outform DER"
                + " -subj /CN=failover -keyout " + temporary.resolve("key") + " -out " + request
                + " -addext subjectAltName=" + names;
        new ProcessBuilder(make.split(" ", -1))
                .redirectErrorStream(true)
                .redirectOutput(temporary.resolve("output").toFile())
                .start()
                .waitFor();
        return Files.readAllBytes(request);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"IP:10.0.0.5", "DNS:010.0.0.5", "IP:2001:db8::5", "DNS:2001:DB8:0::5", "DNS:S1.example.org"})
    void detectsTakenAddressInAnyNotation(String name) throws Exception {
        List<String> services = List.of("10.0.0.5", "2001:db8::5", "s1.example.org");
        fleet.authority().issue(NewFleet.FAILOVER, FreshKeys.forTls().getPublic(), services, Duration.ofDays(1));
        JoinToken token = token(1);

        assertThat(new CredentialsIssuer(fleet.folder.authority(), fleet)
                        .join(new JoinRequest(token.id(), token.secret(), null, null, requestFor(name))))
                .isInstanceOf(CredentialsIssuer.Refused.class);
    }

    @Test
    void limitsJournalEntriesForRepeatedRefusals() {
        JoinToken token = token(1);
        CredentialsIssuer issuer = new CredentialsIssuer(fleet.folder.authority(), fleet);
        JoinRequest wrong = new JoinRequest(token.id(), token.secret(), NewFleet.ORDERS, new NodeId(2), new byte[0]);
        for (int time = 0; time < 30; time++) {
            assertThat(issuer.join(wrong)).isInstanceOf(CredentialsIssuer.Refused.class);
        }

        assertThat(fleet.folder.authority().journal()).content().hasLineCount(10);
    }

    @Test
    void rejectsInvalidSigningRequests() throws Exception {
        JoinToken token = token(1);
        CredentialsIssuer issuer = new CredentialsIssuer(fleet.folder.authority(), fleet);

        assertThat(issuer.join(new JoinRequest(
                        token.id(), token.secret(), null, null, requestFor("URI:pgbaton://prod/service/failover/s1"))))
                .asString()
                .contains("may contain only host names and IP addresses");
        assertThat(issuer.join(new JoinRequest(
                        token.id(), token.secret(), null, null, "nonsense".getBytes(StandardCharsets.UTF_8))))
                .asString()
                .contains("invalid signing request");
        byte[] forged = SigningRequest.of(FreshKeys.forTls(), DB1);
        forged[forged.length - 1] ^= 1;
        assertThat(issuer.join(new JoinRequest(token.id(), token.secret(), null, null, forged)))
                .isInstanceOf(CredentialsIssuer.Refused.class);
    }

    @Test
    void componentRenewsWithCurrentCertificate() throws Exception {
        enrol(token(1), 1, DB1);
        LiveCredentials credentials = new LiveCredentials(host);
        Credentials before = credentials.current();

        assertThat(new CredentialsFetch(credentials, fleet).run(false)).isEmpty();
        assertThat(Credentials.read(host).tls().certificate())
                .isEqualTo(before.tls().certificate());
        assertThat(new CredentialsFetch(credentials, fleet).run(true)).isEmpty();

        Credentials after = Credentials.read(host);
        assertThat(after.identity()).isEqualTo(before.identity());
        assertThat(after.tls().certificate().getPublicKey())
                .isNotEqualTo(before.tls().certificate().getPublicKey());
        assertThat(CertificateHosts.of(after.tls().certificate())).containsExactly("db1.example.org");
    }

    @Test
    void failoverServiceRenewsDecisionKeys() {
        CredentialsFolder service = fleet.part(NewFleet.FAILOVER);
        var decisions = PemFile.certificates(service.decisionCertificate());

        assertThat(new CredentialsFetch(new LiveCredentials(service), fleet).run(true))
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
    void refusesToRenewRevokedOrExpiredCertificate() {
        enrol(token(1), 1, DB1);
        LiveCredentials credentials = new LiveCredentials(host);
        CredentialsFetch fetch = new CredentialsFetch(credentials, fleet);
        fleet.later(Duration.ofDays(91));
        assertThat(fetch.run(true))
                .get()
                .asString()
                .contains("it is valid only from")
                .contains("Enroll this component again");

        new Readmission(fleet.folder.authority(), fleet).open(Duration.ofHours(2));
        assertThat(fetch.run(true)).as("during the readmission window").isEmpty();
        fleet.later(Duration.ofDays(91));
        assertThat(fetch.run(true)).get().asString().contains("--readmit");
        fleet.later(Duration.ofDays(-182));
        fleet.authority()
                .revoke(List.of(credentials.current().tls().certificate().getSerialNumber()));
        assertThat(fetch.run(true)).get().asString().contains("it is revoked");
        assertThat(fetch.run(false)).get().asString().contains("it is revoked");
    }
}
