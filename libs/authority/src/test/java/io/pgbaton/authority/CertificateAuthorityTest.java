package io.pgbaton.authority;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.renewal.CertificateHosts;
import io.pgbaton.credentials.renewal.KeyPairs;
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
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.GeneralName;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the CA, and verifies its files with OpenSSL.
class CertificateAuthorityTest {

    @TempDir
    private Path temporary;

    private TestCa fleet;

    @BeforeEach
    void create() throws Exception {
        fleet = new TestCa(temporary.resolve("fleet"));
    }

    @Test
    void opensslVerifiesIssuedCertificates() throws Exception {
        CredentialsDirectory node = fleet.credentialsFor(TestCa.node(1));
        CredentialsDirectory service = fleet.credentialsFor(TestCa.FAILOVER);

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
            assertThat(verified.exitCode()).as(verified.output()).isZero();
        }
        assertThat(OpenSsl.run("x509", "-in", node.certificate(), "-noout", "-subject", "-ext", "subjectAltName")
                        .output())
                .contains("CN = agent.orders.1", "URI:pgbaton://prod/node/orders/1", "DNS:localhost", "127.0.0.1");
    }

    /// Before version 15, libpq compares an IP address only with DNS names, and only as text.
    @Test
    void listsAddressesOfNodesAlsoAsDnsNames() throws Exception {
        List<String> hosts = List.of("db1", "10.0.0.1", "FD00:0:0:1:0:0:0:A", "::1", "fd00:0:1:2:3:4:5:6");

        X509Certificate node = issue(TestCa.node(1), hosts);

        assertThat(dnsNames(node)).containsExactly("db1", "10.0.0.1", "fd00:0:0:1::a", "::1", "fd00:0:1:2:3:4:5:6");
        assertThat(CertificateHosts.of(node))
                .isEqualTo(hosts.stream().map(CertificateHosts::canonical).toList());
        assertThat(dnsNames(issue(TestCa.node(1), CertificateHosts.of(node)))).isEqualTo(dnsNames(node));
        assertThat(dnsNames(issue(TestCa.FAILOVER, List.of("s1", "10.0.0.2")))).containsExactly("s1");
    }

    private X509Certificate issue(Identity identity, List<String> hosts) {
        return fleet.authority().issue(identity, KeyPairs.forTls().getPublic(), hosts, Duration.ofDays(1));
    }

    private static List<String> dnsNames(X509Certificate certificate) throws Exception {
        return certificate.getSubjectAlternativeNames().stream()
                .filter(name -> name.getFirst().equals(GeneralName.dNSName))
                .map(name -> String.valueOf(name.get(1)))
                .toList();
    }

    @Test
    void opensslRejectsRevokedCertificate() throws Exception {
        CredentialsDirectory node = fleet.credentialsFor(TestCa.node(1));
        X509Certificate certificate = PemFile.certificate(node.certificate());
        fleet.authority().revoke(List.of(certificate.getSerialNumber()));

        OpenSsl verified = OpenSsl.run(
                "verify",
                "-crl_check",
                "-CRLfile",
                fleet.directory.authority().revoked(),
                "-CAfile",
                node.authorities(),
                node.certificate());

        assertThat(verified.exitCode()).isNotZero();
        assertThat(verified.output()).contains("certificate revoked");
    }

    @Test
    void revocationListIsValidOnHostWithSlowClock() throws Exception {
        CredentialsDirectory node = fleet.credentialsFor(TestCa.node(1));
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

        assertThat(verified.exitCode()).as(verified.output()).isZero();
    }

    @Test
    void opensslParsesSigningRequestsForBothKeyTypes() throws Exception {
        for (KeyPair pair : List.of(KeyPairs.forTls(), KeyPairs.forDecisions())) {
            Path request = Files.write(
                    temporary.resolve("request"),
                    SigningRequest.of(pair, List.of("db1.example.org", "10.0.0.1", "2001:db8:0:0:0:0:0:1")));

            OpenSsl read = OpenSsl.run("req", "-inform", "DER", "-in", request, "-verify", "-noout", "-text");

            assertThat(read.exitCode()).as(read.output()).isZero();
            assertThat(read.output())
                    .contains("verify OK", "DNS:db1.example.org", "IP Address:10.0.0.1", "IP Address:2001:DB8");
        }
    }

    @Test
    void keyFilesAreReadableOnlyByOwner() throws Exception {
        fleet.credentialsFor(TestCa.FAILOVER);
        fleet.credentialsFor(new Identity.Server("prod", "kafka-1"));

        try (Stream<Path> files = Files.walk(fleet.directory.path())) {
            assertThat(files.filter(file -> file.toString().matches(".*(\\.key|\\.keys|keystore\\.pem)")))
                    .hasSizeGreaterThan(5)
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .as(file.toString())
                            .isEqualTo("rw-------"));
        }
    }

    @Test
    void brokerGetsCombinedKeyStore() throws Exception {
        CredentialsDirectory broker = fleet.credentialsFor(new Identity.Server("prod", "kafka-1"));

        assertThat(Files.readString(broker.keyStore())).contains("BEGIN PRIVATE KEY", "BEGIN CERTIFICATE");
        assertThat(Files.exists(broker.heartbeatKeys())).isFalse();
    }

    @Test
    void completesInterruptedKeyReplacementOnStartup() throws Exception {
        CredentialsDirectory node = fleet.credentialsFor(TestCa.node(1));
        CredentialsDirectory newer = new CredentialsWriter(fleet.authority(), Duration.ofDays(1))
                .write(TestCa.node(1), List.of(), temporary.resolve("newer"));
        // the new key has been moved into place, but its certificate has not
        Files.copy(newer.certificate(), node.path().resolve("tls-new.crt"));
        Files.delete(node.key());
        Files.copy(newer.key(), node.key());
        assertThatThrownBy(() -> Credentials.read(node)).hasMessageContaining("do not match");

        assertThat(new LiveCredentials(node).current().tls().certificate())
                .isEqualTo(PemFile.certificate(newer.certificate()));
    }

    @Test
    void keepsRevocationsWhenListIsLost() throws Exception {
        CredentialsDirectory directory = fleet.credentialsFor(TestCa.FAILOVER);
        X509Certificate stolen =
                PemFile.certificate(fleet.credentialsFor(TestCa.node(2)).certificate());
        fleet.authority().revoke(List.of(stolen.getSerialNumber()));
        fleet.directory.refreshComponents();
        AtomicLong nanoTime = new AtomicLong();
        LiveCredentials live = new LiveCredentials(directory, nanoTime::get);

        Files.writeString(directory.revoked(), "");
        Credentials before = live.current();
        nanoTime.set(Duration.ofSeconds(1).toNanos());
        assertThat(live.current()).isNotSameAs(before);
        assertThat(live.current().trusted().isRevoked(stolen)).isTrue();

        // a corrupt list must not prevent startup, or a primary could lose its lease
        Files.writeString(directory.revoked(), "-----BEGIN X509 CRL-----\nhalf of one");
        assertThat(new LiveCredentials(directory).current().identity()).isEqualTo(TestCa.FAILOVER);

        // the CA refuses to run without its list, which would undo all revocations
        Files.delete(fleet.directory.authority().revoked());
        assertThatThrownBy(fleet::authority)
                .isInstanceOf(CredentialsException.class)
                .hasMessageContaining("revoked.crl (the certificate revocation list) is missing: copy the file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"failover", "agent", "server", "agent.orders.1", "server.kafka-1", "serverfarm", "admin"})
    void rejectsReservedUserNames(String name) {
        Identity.Person person = new Identity.Person("prod", name, "viewer", "*");

        assertThatThrownBy(() -> fleet.credentialsFor(person))
                .isInstanceOf(CredentialsException.class)
                .hasMessageContaining("is reserved");
    }

    @Test
    void onlyBrokersGetSuperuserCommonName() {
        assertThat(new Identity.Server("prod", "kafka-1").commonName()).isEqualTo("server.kafka-1");
        assertThat(new Identity.Server("prod", "tokens").commonName()).isEqualTo("host.tokens");
    }

    @Test
    void rejectsWildcardHosts() {
        assertThatThrownBy(() -> new CredentialsWriter(fleet.authority(), Duration.ofDays(1))
                        .write(TestCa.node(1), List.of("*.example.org"), temporary.resolve("wild")))
                .hasMessageContaining("is not a valid host name or IP address");
    }

    @Test
    void keepsAllConcurrentRevocations() throws Exception {
        List<BigInteger> stolen =
                IntStream.range(4_000, 4_024).mapToObj(BigInteger::valueOf).toList();
        List<Callable<Boolean>> revocations = stolen.stream()
                .map(serial -> (Callable<Boolean>) () -> {
                    fleet.authority().revoke(List.of(serial));
                    return true;
                })
                .toList();
        try (ExecutorService operators = Executors.newFixedThreadPool(4)) {
            assertThat(operators.invokeAll(revocations))
                    .extracting(Future::resultNow)
                    .containsOnly(true);
        }
        assertThat(new IssuedCertificates(fleet.directory.authority()).revoked())
                .containsAll(stolen);
    }

    @Test
    void partialJournalLineDoesNotCorruptOtherEntries() throws Exception {
        CaJournal journal = new CaJournal(fleet.directory.authority(), fleet);
        journal.add(EventKind.KEY_ROTATED, TestCa.ORDERS, "first", Map.of());
        Files.writeString(fleet.directory.authority().journal(), "{\"at\":\"2026-", StandardOpenOption.APPEND);

        journal.add(EventKind.KEY_ROTATED, TestCa.ORDERS, "last", Map.of());

        assertThat(journal.from(0).entries())
                .extracting(CaJournal.Entry::details)
                .containsExactly("first", "last");
    }

    @Test
    void deletesLongExpiredCertificates() {
        fleet.credentialsFor(new Identity.Service("prod", Identity.Kind.MONITOR, "s1"));
        IssuedCertificates issued = new IssuedCertificates(fleet.directory.authority());

        issued.deleteExpired(Instant.now().plus(Duration.ofDays(489)));
        assertThat(issued.all()).hasSize(1);
        issued.deleteExpired(Instant.now().plus(Duration.ofDays(491)));
        assertThat(issued.all()).isEmpty();
    }

    /// Otherwise its heartbeat keys would stay valid forever, with no record of the serial number to revoke.
    @Test
    void keepsNodeCertificateUntilRevoked() {
        fleet.credentialsFor(TestCa.node(1));
        IssuedCertificates issued = new IssuedCertificates(fleet.directory.authority());
        Instant yearsLater = Instant.now().plus(Duration.ofDays(2000));

        issued.deleteExpired(yearsLater);
        assertThat(issued.notRevoked(TestCa.node(1))).hasSize(1);

        fleet.authority().revoke(List.of(issued.all().getFirst().getSerialNumber()));
        issued.deleteExpired(yearsLater);
        assertThat(issued.all()).isEmpty();
    }
}
