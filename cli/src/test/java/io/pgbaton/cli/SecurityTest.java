package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsIssuer;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.authority.IssuedCertificates;
import io.pgbaton.authority.JoinTokens;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Terminal;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.PrivateFile;
import io.pgbaton.credentials.renewal.CertificateHosts;
import io.pgbaton.credentials.renewal.IssuedCredentials;
import io.pgbaton.credentials.renewal.JoinToken;
import io.pgbaton.credentials.renewal.KeyPairs;
import io.pgbaton.credentials.renewal.RenewalRequest;
import io.pgbaton.credentials.renewal.SigningRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the `security`, `token`, `node enrol` and `adopt --join` commands, each on a copy of a new CA directory.
class SecurityTest {

    @TempDir
    private static Path template;

    @TempDir
    private Path temporary;

    private Path caDirectory;

    private Run run(String command, String... more) {
        return Run.in(
                Map.of("PGBATON_SECURITY", caDirectory.toString()),
                temporary,
                Terminal.plain(),
                Run.words(command, more));
    }

    private static Run assertSucceeds(Run run) {
        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.SUCCESS);
        return run;
    }

    private static void assertRefused(Run run, String message) {
        assertThat(run.err()).contains(message).startsWith("pgbaton: ").hasLineCount(1);
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
    }

    @BeforeAll
    static void init() {
        assertSucceeds(Run.line(
                "security init --fleet prod --kafka b1:9093,kafka-2 --services s1,s2 --issuer https://localhost:1",
                template.toString()));
    }

    @BeforeEach
    void copyTemplate() throws IOException {
        caDirectory = temporary.resolve("security");
        try (Stream<Path> files = Files.walk(template)) {
            for (Path file : files.toList()) {
                Files.copy(file, caDirectory.resolve(template.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    @Test
    void initCreatesOneDirectoryPerComponentOnlyOnce() throws IOException {
        try (var directories = Files.list(caDirectory)) {
            assertThat(directories.map(folder -> folder.getFileName().toString()))
                    .containsExactlyInAnyOrder(
                            "authority",
                            "failover-s1",
                            "failover-s2",
                            "monitor-s1",
                            "monitor-s2",
                            "notifier-s1",
                            "notifier-s2",
                            "kafka-b1",
                            "kafka-2",
                            "person-admin",
                            "admin.token");
        }
        assertThat(caDirectory.resolve("kafka-b1/issuer")).hasContent("https://localhost:1");
        assertRefused(run("security init --fleet prod"), "already contains a CA");
    }

    @Test
    void rerunCompletesInterruptedInit() throws IOException {
        Path other = temporary.resolve("other");
        Path obstacle = Files.createFile(Files.createDirectory(other).resolve("kafka-2"));
        String init = "security init --fleet test --services s1 --kafka kafka-2";
        assertThat(run(init, other.toString()).code()).isNotEqualTo(ExitCode.SUCCESS);

        Files.delete(obstacle);
        assertRefused(
                run("security init --fleet prod --services s1", other.toString()),
                "is named test: specify --fleet test");
        assertSucceeds(run(init, other.toString()));

        assertThat(Credentials.read(new CredentialsDirectory(obstacle))
                        .identity()
                        .uri())
                .isEqualTo("pgbaton://test/server/kafka-2");
        assertThat(other.resolve("admin.token")).exists();
        assertRefused(run(init, other.toString()), "already contains a CA");
    }

    @Test
    void initRecreatesIncompleteCa() throws IOException {
        Path other = temporary.resolve("other");
        Path obstacle = Files.createFile(Files.createDirectory(other).resolve("failover-s1"));
        String init = "security init --fleet test --services s1";
        assertThat(run(init, other.toString()).code()).isNotEqualTo(ExitCode.SUCCESS);
        Files.delete(obstacle);
        // This is the last CA file that is written.
        Files.delete(other.resolve("authority/revoked.crl"));

        assertSucceeds(run(init, other.toString()));

        assertSucceeds(run("security status --folder", other.toString()));
    }

    @Test
    void issueDoesNotOverwriteKeysOfAnotherIdentity() throws IOException {
        String before = Files.readString(caDirectory.resolve("monitor-s1/tls.crt"));

        assertRefused(
                run("security issue server/monitor-s1"), "contains the keys of pgbaton://prod/service/monitor/s1");
        assertRefused(run("security issue server/authority"), "contains the CA's key");
        assertThat(Files.readString(caDirectory.resolve("monitor-s1/tls.crt"))).isEqualTo(before);

        assertSucceeds(run("security issue person/alice/viewer/orders"));
        assertSucceeds(run("security issue person/alice/operator/orders"));
    }

    @Test
    void dryRunWritesNothing() {
        Path other = temporary.resolve("other");

        Run run = assertSucceeds(run("security init --fleet test --dry-run --json", other.toString()));

        assertThat(run.out()).contains("create the CA of fleet test", "pgbaton security join CLUSTER NODE");
        assertThat(other).doesNotExist();
    }

    @Test
    void initValidatesAddressesBeforeWriting() {
        Path other = temporary.resolve("other");

        assertRefused(
                run("security init --fleet test --issuer http://s1:8741", other.toString()),
                "--issuer \"http://s1:8741\" is not a valid enrollment URL: expected https://HOST:8741");
        assertRefused(
                run("security init --fleet test --services s1,me@s2", other.toString()),
                "--services \"me@s2\" is not a valid host name or IP address");
        assertThat(other).doesNotExist();
    }

    @Test
    void nextStepsUseAbsolutePaths() {
        assertThat(assertSucceeds(run("security init --fleet test --dry-run here"))
                        .out())
                .contains("pgbaton.security.authority="
                        + Path.of("here/authority").toAbsolutePath());
    }

    @Test
    void refusesToIssueIfCaSecretsAreWorldReadable() throws IOException {
        for (String secret : List.of("fleet.key", "heartbeat.keys", "token.key")) {
            Path file = caDirectory.resolve("authority").resolve(secret);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

            assertRefused(run("security issue node/orders/7"), "is accessible to other users: run chmod 0600 " + file);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        }
        assertThat(caDirectory.resolve("node-orders-7")).doesNotExist();
    }

    private String token() {
        Run run = assertSucceeds(run("security join orders 1"));
        assertThat(run.out()).startsWith("pgbaton-join.").hasLineCount(1);
        assertThat(run.err()).contains("node enrol --join");
        return run.out().strip();
    }

    @Test
    void enrollsNodeWithJoinToken() throws IOException {
        Path data = Files.createDirectory(temporary.resolve("data"));
        Path conf = Files.writeString(
                temporary.resolve("agent.conf"),
                "cluster='orders'\nnode_id=1\nconninfo='host=db1.example.org user=pgbaton'\ndata_directory='" + data
                        + "'");
        try (StubEnrollmentService _ = StubEnrollmentService.start(caDirectory)) {
            String token = token();
            assertThat(assertSucceeds(run("node enrol --join", token, "-f", conf.toString(), "--dry-run"))
                            .out())
                    .contains("would be done: create credentials for db1.example.org");
            Run run = assertSucceeds(run("node enrol --join", token, "-f", conf.toString(), "--postgres"));

            Path credentials = temporary.resolve("credentials");
            assertThat(Credentials.read(new CredentialsDirectory(credentials))
                            .identity()
                            .uri())
                    .isEqualTo("pgbaton://prod/node/orders/1");
            assertThat(Files.readString(conf)).endsWith("\ncredentials='" + credentials + "'\n");
            assertThat(run.out())
                    .contains("     ssl_key_file = '" + credentials + "/tls.key'\n")
                    .contains("     hostssl replication \"pgbaton\" all scram-sha-256 clientcert=verify-ca\n")
                    .doesNotContain(token);
            assertRefused(
                    run("node enrol --join", token, "-f", conf.toString()),
                    "enrollment failed: the join token of node 1");
        }
        assertThat(run("node enrol --join", token(), "-f", conf.toString()).code())
                .as("the failover service is down")
                .isEqualTo(ExitCode.CONNECTION);
        Path elsewhere = temporary.resolve("elsewhere");
        assertThat(run("node enrol --join", token(), "--hosts", "db1", "--output", elsewhere.toString())
                        .code())
                .isEqualTo(ExitCode.CONNECTION);
        assertThat(elsewhere).as("a failed enrollment leaves no directory").doesNotExist();
    }

    @Test
    void adoptWithJoinCreatesCredentialsAndUndoRemovesThem() throws IOException {
        StubAgentInstallation node = StubAgentInstallation.installed(temporary);
        node.stubSurvey(StubAgentInstallation.RUNNING);
        Path credentials = temporary.resolve("credentials");
        try (StubEnrollmentService _ = StubEnrollmentService.start(caDirectory)) {
            String token = token();
            assertThat(node.adopt("--dry-run", "--join", token).out()).contains("credentials='" + credentials + "'");
            assertThat(credentials).doesNotExist();

            Run run = node.adopt(Run.words(
                    "--cluster orders --bus kafka:9093 --join", token, "--http-listen", ClosedPort.FIRST.address()));

            assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.SUCCESS);
            assertThat(run.out())
                    .contains("ssl_cert_file = '" + credentials + "/tls.crt'")
                    .doesNotContain(token);
        }
        assertThat(CertificateHosts.of(PemFile.certificate(credentials.resolve("tls.crt"))))
                .contains("db1", "127.0.0.1");
        assertThat(node.adopt().out()).contains("is up to date");
        assertThat(node.adopt("--undo", "--dry-run").out()).contains(credentials + " would be removed");
        assertThat(node.adopt("--undo").out()).contains("agent.conf and " + credentials + " were removed");
        assertThat(credentials).doesNotExist();
    }

    @Test
    void adoptUsesAndKeepsExistingCredentials() throws IOException {
        StubAgentInstallation node = StubAgentInstallation.installed(temporary);
        node.stubSurvey(StubAgentInstallation.RUNNING);
        Path credentials = temporary.resolve("credentials");
        run("security issue node/orders/1 --hosts db1 --output", credentials.toString());

        Run run = node.adopt("--cluster", "orders", "--bus", "kafka:9093", "--http-listen", ClosedPort.FIRST.address());

        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.SUCCESS);
        assertThat(Files.readString(node.agentConf())).contains("credentials='" + credentials + "'\n");
        assertThat(node.adopt("--undo").code()).isEqualTo(ExitCode.SUCCESS);
        assertThat(credentials.resolve("tls.key")).exists();
    }

    @Test
    void doesNotPrintInvalidJoinToken() {
        Run run = run("node enrol --join pgbaton-join.SECRET --output x --hosts db1");

        assertRefused(run, "the join token is invalid");
        assertThat(run.err()).doesNotContain("SECRET");
    }

    @Test
    void statusListsCredentialsUntilRevoked() {
        assertSucceeds(run("security issue node/orders/7 --hosts db7"));
        assertSucceeds(run("token create --role operator --clusters orders-* --ttl 8h alice"));

        assertThat(assertSucceeds(run("security status")).out())
                .contains("pgbaton://prod/node/orders/7", "alice, operator of orders-*")
                .doesNotContain("revoked");
        assertSucceeds(run("security status --json"));
        assertSucceeds(run("security revoke node/orders/7 --json"));
        assertSucceeds(run("token revoke alice"));
        assertThat(assertSucceeds(run("security status")).out())
                .contains("revoked")
                .doesNotContain("alice");
        assertRefused(run("security revoke node/orders/7"), "has no valid certificate");
        assertRefused(run("token revoke alice"), "no valid token matches alice");
        assertRefused(
                run("security revoke orders/7"),
                "is not a valid identity in fleet prod: expected a value such as node/orders/1");
    }

    private CaDirectory authority() {
        return new CaDirectory(caDirectory.resolve("authority"));
    }

    @Test
    void revokeWithdrawsUnusedJoinToken() {
        String unused = token();

        assertThat(assertSucceeds(run("security revoke node/orders/1")).out())
                .contains("withdraw the unused join token of pgbaton://prod/node/orders/1");

        JoinToken stolen = JoinToken.parse(unused);
        assertThat(new JoinTokens(authority(), InstantSource.system()).find(stolen.id(), stolen.secret()))
                .isInstanceOf(JoinTokens.Invalid.class);
        assertRefused(run("security revoke node/orders/1"), "has no valid certificate");
    }

    /// An expired certificate is still accepted during the two-week grace period, and `renew --readmit` can renew
    /// it.
    @Test
    void revokesExpiredCertificate() {
        Identity node = new Identity.Node("prod", new ClusterId("orders"), new NodeId(7));
        CredentialsDirectory stolen = new CredentialsWriter(
                        CertificateAuthority.open(authority(), InstantSource.system()), Duration.ofMinutes(-1))
                .write(node, List.of("db7"), temporary.resolve("stolen"));

        assertSucceeds(run("security revoke node/orders/7"));

        assertThat(new IssuedCertificates(authority()).revoked())
                .contains(PemFile.certificate(stolen.certificate()).getSerialNumber());
    }

    private void issueExpired(int node, Duration ago) {
        new CredentialsWriter(CertificateAuthority.open(authority(), InstantSource.system()), ago.negated())
                .write(
                        new Identity.Node("prod", new ClusterId("orders"), new NodeId(node)),
                        List.of("db" + node),
                        temporary.resolve("node-" + node));
    }

    @Test
    void statusListsLongExpiredCertificateWithoutFailing() {
        issueExpired(7, Duration.ofDays(40));
        assertThat(assertSucceeds(run("security status")).out()).contains("pgbaton://prod/node/orders/7");

        issueExpired(8, Duration.ofDays(1));
        assertThat(run("security status").code()).isEqualTo(ExitCode.ISSUES_FOUND);
    }

    @Test
    void journalRecordsJoinTokenWithoutSecret() throws IOException {
        JoinToken created = JoinToken.parse(token());

        assertThat(Files.readString(authority().journal()))
                .contains(" created a join token for node 1 of orders, valid until ")
                .doesNotContain(created.secret());
    }

    /// Renews a certificate repeatedly until a renewal is refused.
    private List<BigInteger> renewals(Credentials.CertifiedKey stolen) throws GeneralSecurityException {
        CredentialsIssuer issuer = new CredentialsIssuer(authority(), InstantSource.system());
        List<BigInteger> serials = new ArrayList<>();
        Credentials.CertifiedKey current = stolen;
        while (!Thread.currentThread().isInterrupted()) {
            KeyPair next = KeyPairs.forTls();
            RenewalRequest request =
                    RenewalRequest.of(current, System.currentTimeMillis(), List.of(SigningRequest.of(next, List.of())));
            if (!(issuer.renew(request) instanceof CredentialsIssuer.Issued(IssuedCredentials issued))) {
                break;
            }
            X509Certificate certificate = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(
                            new ByteArrayInputStream(issued.certificates().getFirst()));
            serials.add(certificate.getSerialNumber());
            current = new Credentials.CertifiedKey(List.of(certificate), next.getPrivate());
        }
        return serials;
    }

    @Test
    void revocationCoversConcurrentRenewals() throws Exception {
        assertSucceeds(run("security issue node/orders/7 --hosts db7"));
        Credentials.CertifiedKey stolen = Credentials.read(
                        new CredentialsDirectory(caDirectory.resolve("node-orders-7")))
                .tls();
        ExecutorService attacker = Executors.newSingleThreadExecutor();
        try {
            Future<List<BigInteger>> serials = attacker.submit(() -> renewals(stolen));

            assertSucceeds(run("security revoke node/orders/7"));

            assertThat(new IssuedCertificates(authority()).revoked()).containsAll(serials.get());
        } finally {
            attacker.shutdownNow();
        }
    }

    @Test
    void printsOnlyTokenToStdout() {
        Run run = assertSucceeds(run("token create --role viewer bob"));

        assertThat(run.out().strip()).matches("[\\w-]+\\.[\\w-]+\\.[\\w-]+");
        assertThat(run.err()).contains("bob has the viewer role on clusters * until");
        assertSucceeds(run("token create --role viewer --dry-run --json"));
        assertRefused(run("token create --role root"), "unknown role \"root\"");
        assertRefused(run("token create --role viewer --clusters", "a b"), "invalid cluster selector");
        assertRefused(run("token create --role viewer --ttl 400d"), "365 days");
    }

    @Test
    void enforcesOrderOfRotationSteps() {
        assertRefused(
                run("security rotate authority use"),
                "there is no new CA yet: run `pgbaton security rotate authority prepare`");
        assertThat(assertSucceeds(run("security rotate heartbeats")).out()).contains("no rotation is in progress");
        assertThat(assertSucceeds(run("security rotate heartbeats prepare --json"))
                        .out())
                .contains("the new key is being distributed; next: use");
        assertRefused(run("security rotate heartbeats use"), "(use --now to skip the wait)");
        assertSucceeds(run("security rotate heartbeats use --now"));
        assertSucceeds(run("security rotate decisions use"));
        assertThat(run("security status").out())
                .contains(
                        "rotation in progress (decisions)",
                        "rotation in progress (heartbeats): heartbeats are signed with the new key; next: finish");
        assertRefused(run("security rotate heartbeats jump"), "unknown step \"jump\"");
        assertRefused(run("security rotate everything"), "unknown key \"everything\"");
    }

    @Test
    void rejectsConcurrentRotation() throws IOException {
        try (FileChannel file = PrivateFile.openLock(caDirectory.resolve("rotation.lock"));
                FileLock _ = file.lock()) {
            assertRefused(run("security rotate heartbeats prepare"), "another key rotation command is running");
            assertThat(assertSucceeds(run("security rotate heartbeats")).out()).contains("no rotation is in progress");
        }
        assertSucceeds(run("security rotate heartbeats prepare"));
    }

    @Test
    void renewsOnlyDueCertificatesUnlessForced() throws IOException {
        Path certificate = caDirectory.resolve("kafka-b1/tls.crt");
        String before = Files.readString(certificate);

        assertThat(assertSucceeds(run("security renew")).out()).contains("no certificates are due for renewal");
        assertThat(Files.readString(certificate)).isEqualTo(before);
        assertThat(assertSucceeds(run("security renew kafka-b1 --now")).out())
                .contains("Load the new certificate on kafka-b1");
        assertThat(Files.readString(certificate)).isNotEqualTo(before);
        assertThat(Files.readString(caDirectory.resolve("kafka-b1/keystore.pem")))
                .contains(Files.readString(certificate));
        assertRefused(run("security renew kafka-9"), "no credentials named kafka-9 in");
        assertThat(assertSucceeds(run("security renew --readmit 2h")).out())
                .contains("allow components to renew expired certificates until");

        assertRefused(
                run(
                        "security renew --now --folder",
                        caDirectory.resolve("person-admin").toString()),
                "can be renewed only on the CA host: run `pgbaton security issue 'person/admin/admin/*'");

        // A broker host has only its own credentials, so it renews through the failover service.
        try (StubEnrollmentService _ = StubEnrollmentService.start(caDirectory)) {
            String renewed = Files.readString(certificate);
            assertSucceeds(run(
                    "security renew --now --folder",
                    caDirectory.resolve("kafka-b1").toString()));
            assertThat(Files.readString(certificate)).isNotEqualTo(renewed);
        }
    }

    @Test
    void printsKafkaSettingsAndAclCommands() throws IOException {
        assertThat(assertSucceeds(run("security kafka --bus b1:9093")).out())
                .contains(
                        "super.users=User:server;User:admin\n",
                        "--bootstrap-server b1:9093 --command-config "
                                + caDirectory.resolve("person-admin/kafka.properties"))
                .doesNotContain("transaction.max.timeout.ms");
        assertSucceeds(run("security kafka --json"));
        assertThat(assertSucceeds(run("security kafka --notifier-topic alerts,pages"))
                        .out())
                .contains("User:notifier --topic alerts --operation Write", "--topic pages --operation Write");
        for (String name : List.of("pgbaton.decisions", "*", "a b")) {
            assertRefused(run("security kafka --notifier-topic", name), "is invalid: use only A-Z");
        }
        assertThat(Files.readString(caDirectory.resolve("person-admin/kafka.properties")))
                .contains("keystore.pem");
        assertRefused(run("security kafka --apply"), "--apply requires --bus");
    }

    @Test
    void missingCaSuggestsInit() {
        assertRefused(run("security status --folder /nonexistent"), "run `pgbaton security init` to create a CA");
    }
}
