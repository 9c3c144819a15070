package io.pgbaton.authority;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.CredentialsFolder;
import io.pgbaton.credentials.CredentialsProblem;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.renewal.FreshKeys;
import io.pgbaton.credentials.renewal.SigningRequest;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the CA, and verifies its files with OpenSSL.
class AuthorityTest {

    @TempDir
    private Path temporary;

    private NewFleet fleet;

    @BeforeEach
    void create() throws Exception {
        fleet = new NewFleet(temporary.resolve("fleet"));
    }

    @Test
    void opensslVerifiesIssuedCertificates() throws Exception {
        CredentialsFolder node = fleet.part(NewFleet.node(1));
        CredentialsFolder service = fleet.part(NewFleet.FAILOVER);

        for (Path certificate : List.of(node.certificate(), service.certificate(), service.decisionCertificate())) {
            OpenSsl verified = OpenSsl.run(
                    "verify",
                    "-x509_strict",
                    "-crl_check_all",
                    "-CRLfile",
                    node.revoked(),
                    "-CAfile",
                    node.authorities(),
                    certificate);
            assertThat(verified.end()).as(verified.said()).isZero();
        }
        assertThat(OpenSsl.run("x509", "-in", node.certificate(), "-noout", "-subject", "-ext", "subjectAltName")
                        .said())
                .contains("CN = agent.orders.1", "URI:pgbaton://prod/node/orders/1", "DNS:localhost", "127.0.0.1");
    }

    @Test
    void opensslRejectsRevokedCertificate() throws Exception {
        CredentialsFolder node = fleet.part(NewFleet.node(1));
        X509Certificate certificate = PemFile.certificates(node.certificate()).getFirst();
        fleet.authority().revoke(List.of(certificate.getSerialNumber()));

        OpenSsl verified = OpenSsl.run(
                "verify",
                "-crl_check",
                "-CRLfile",
                fleet.folder.authority().revoked(),
                "-CAfile",
                node.authorities(),
                node.certificate());

        assertThat(verified.end()).isNotZero();
        assertThat(verified.said()).contains("certificate revoked");
    }

    @Test
    void revocationListIsValidOnHostWithSlowClock() throws Exception {
        CredentialsFolder node = fleet.part(NewFleet.node(1));
        long behind = Instant.now().minus(Duration.ofMinutes(30)).getEpochSecond();

        OpenSsl verified = OpenSsl.run(
                "verify",
                "-attime",
                Long.toString(behind),
                "-crl_check_all",
                "-CRLfile",
                node.revoked(),
                "-CAfile",
                node.authorities(),
                node.certificate());

        assertThat(verified.end()).as(verified.said()).isZero();
    }

    @Test
    void opensslParsesSigningRequestsForBothKeyTypes() throws Exception {
        for (KeyPair pair : List.of(FreshKeys.forTls(), FreshKeys.forDecisions())) {
            Path request = Files.write(
                    temporary.resolve("request"),
                    SigningRequest.of(pair, List.of("db1.example.org", "10.0.0.1", "2001:db8:0:0:0:0:0:1")));

            OpenSsl read = OpenSsl.run("req", "-inform", "DER", "-in", request, "-verify", "-noout", "-text");

            assertThat(read.end()).as(read.said()).isZero();
            assertThat(read.said())
                    .contains("verify OK", "DNS:db1.example.org", "IP Address:10.0.0.1", "IP Address:2001:DB8");
        }
    }

    @Test
    void keyFilesAreReadableOnlyByOwner() throws Exception {
        fleet.part(NewFleet.FAILOVER);
        fleet.part(new Identity.Server("prod", "kafka-1"));

        try (Stream<Path> files = Files.walk(fleet.folder.path())) {
            assertThat(files.filter(file -> file.toString().matches(".*(\\.key|\\.keys|keystore\\.pem)")))
                    .hasSizeGreaterThan(5)
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .as(file.toString())
                            .isEqualTo("rw-------"));
        }
    }

    @Test
    void brokerGetsCombinedKeyStore() throws Exception {
        CredentialsFolder broker = fleet.part(new Identity.Server("prod", "kafka-1"));

        assertThat(Files.readString(broker.keyStore())).contains("BEGIN PRIVATE KEY", "BEGIN CERTIFICATE");
        assertThat(Files.exists(broker.heartbeatKeys())).isFalse();
    }

    @Test
    void completesInterruptedKeyReplacementOnStartup() throws Exception {
        CredentialsFolder node = fleet.part(NewFleet.node(1));
        CredentialsFolder newer = new NewCredentials(fleet.authority(), Duration.ofDays(1))
                .write(NewFleet.node(1), List.of(), temporary.resolve("newer"));
        // the new key has been moved into place, but its certificate has not
        Files.copy(newer.certificate(), node.path().resolve("tls-new.crt"));
        Files.delete(node.key());
        Files.copy(newer.key(), node.key());
        assertThatThrownBy(() -> Credentials.read(node)).hasMessageContaining("do not match");

        assertThat(new LiveCredentials(node).current().tls().certificate())
                .isEqualTo(PemFile.certificates(newer.certificate()).getFirst());
    }

    @Test
    void keepsRevocationsWhenListIsLost() throws Exception {
        CredentialsFolder own = fleet.part(NewFleet.FAILOVER);
        X509Certificate stolen =
                PemFile.certificates(fleet.part(NewFleet.node(2)).certificate()).getFirst();
        fleet.authority().revoke(List.of(stolen.getSerialNumber()));
        fleet.folder.tellParts();
        LiveCredentials live = new LiveCredentials(own);

        Files.writeString(own.revoked(), "");
        Credentials before = live.current();
        Instant patience = Instant.now().plusSeconds(10);
        while (isSame(before, live.current()) && Instant.now().isBefore(patience)) {
            Thread.onSpinWait();
        }
        assertThat(isSame(before, live.current())).isFalse();
        assertThat(live.current().trusted().isRevoked(stolen)).isTrue();

        // a corrupt list must not prevent startup, or a primary could lose its lease
        Files.writeString(own.revoked(), "-----BEGIN X509 CRL-----\nhalf of one");
        assertThat(new LiveCredentials(own).current().identity()).isEqualTo(NewFleet.FAILOVER);

        // the CA refuses to run without its list, which would undo all revocations
        Files.delete(fleet.folder.authority().revoked());
        assertThatThrownBy(fleet::authority)
                .isInstanceOf(CredentialsProblem.class)
                .hasMessageContaining("revoked.crl (the certificate revocation list) is missing: copy the file");
    }

    @SuppressWarnings("ReferenceEquality") // every reload creates a new instance
    private static boolean isSame(Credentials one, Credentials other) {
        return one == other;
    }

    @ParameterizedTest
    @ValueSource(strings = {"failover", "agent", "server", "agent.orders.1", "server.kafka-1", "serverfarm", "admin"})
    void rejectsReservedUserNames(String name) {
        Identity.Person person = new Identity.Person("prod", name, "viewer", "*");

        assertThatThrownBy(() -> fleet.part(person))
                .isInstanceOf(CredentialsProblem.class)
                .hasMessageContaining("is reserved");
    }

    @Test
    void onlyBrokersGetSuperuserCommonName() {
        assertThat(new Identity.Server("prod", "kafka-1").commonName()).isEqualTo("server.kafka-1");
        assertThat(new Identity.Server("prod", "tokens").commonName()).isEqualTo("host.tokens");
    }

    @Test
    void rejectsWildcardHosts() {
        assertThatThrownBy(() -> new NewCredentials(fleet.authority(), Duration.ofDays(1))
                        .write(NewFleet.node(1), List.of("*.example.org"), temporary.resolve("wild")))
                .hasMessageContaining("is not a valid host name or IP address");
    }

    @Test
    void keepsAllConcurrentRevocations() throws Exception {
        List<BigInteger> stolen =
                IntStream.range(4_000, 4_024).mapToObj(BigInteger::valueOf).toList();
        List<Callable<Boolean>> crowd = stolen.stream()
                .map(serial -> (Callable<Boolean>) () -> {
                    fleet.authority().revoke(List.of(serial));
                    return true;
                })
                .toList();
        try (ExecutorService operators = Executors.newFixedThreadPool(4)) {
            assertThat(operators.invokeAll(crowd)).extracting(Future::resultNow).containsOnly(true);
        }
        assertThat(new IssuedCertificates(fleet.folder.authority()).revoked()).containsAll(stolen);
    }

    @Test
    void partialJournalLineDoesNotCorruptOtherEntries() throws Exception {
        AuthorityJournal journal = new AuthorityJournal(fleet.folder.authority(), fleet);
        journal.add(EventKind.KEY_ROTATED, NewFleet.ORDERS, "first", Map.of());
        Files.writeString(fleet.folder.authority().journal(), "{\"at\":\"2026-", StandardOpenOption.APPEND);

        journal.add(EventKind.KEY_ROTATED, NewFleet.ORDERS, "last", Map.of());

        assertThat(journal.from(0).entries())
                .extracting(AuthorityJournal.Entry::details)
                .containsExactly("first", "last");
    }

    @Test
    void deletesLongExpiredCertificates() {
        fleet.part(new Identity.Service("prod", Identity.Kind.MONITOR, "s1"));
        IssuedCertificates issued = new IssuedCertificates(fleet.folder.authority());

        issued.forgetEnded(Instant.now().plus(Duration.ofDays(489)));
        assertThat(issued.all()).hasSize(1);
        issued.forgetEnded(Instant.now().plus(Duration.ofDays(491)));
        assertThat(issued.all()).isEmpty();
    }

    /// Otherwise its heartbeat keys would stay valid forever, with no record of the serial number to revoke.
    @Test
    void keepsNodeCertificateUntilRevoked() {
        fleet.part(NewFleet.node(1));
        IssuedCertificates issued = new IssuedCertificates(fleet.folder.authority());
        Instant yearsLater = Instant.now().plus(Duration.ofDays(2000));

        issued.forgetEnded(yearsLater);
        assertThat(issued.notRevoked(NewFleet.node(1))).hasSize(1);

        fleet.authority().revoke(List.of(issued.all().getFirst().getSerialNumber()));
        issued.forgetEnded(yearsLater);
        assertThat(issued.all()).isEmpty();
    }
}
