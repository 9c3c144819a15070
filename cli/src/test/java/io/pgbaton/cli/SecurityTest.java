package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.authority.Authority;
import io.pgbaton.authority.AuthorityFolder;
import io.pgbaton.authority.IssuedCertificates;
import io.pgbaton.authority.NewCredentials;
import io.pgbaton.authority.join.CredentialsIssuer;
import io.pgbaton.authority.join.JoinTokens;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Terminal;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.CredentialsFolder;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.PrivateFile;
import io.pgbaton.credentials.renewal.FreshKeys;
import io.pgbaton.credentials.renewal.IssuedCredentials;
import io.pgbaton.credentials.renewal.JoinToken;
import io.pgbaton.credentials.renewal.RenewalRequest;
import io.pgbaton.credentials.renewal.SigningRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the `security`, `token` and `node enrol` commands, starting from an empty directory.
class SecurityTest {

    @TempDir
    private Path temporary;

    private Path fleet;
    private int port;

    private Run run(String... words) {
        return Run.in(Map.of("PGBATON_SECURITY", fleet.toString()), temporary, Terminal.plain(), words);
    }

    private static Run good(Run run) {
        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.SUCCESS);
        return run;
    }

    private static void refused(Run run, String why) {
        assertThat(run.err()).contains(why).startsWith("pgbaton: ").hasLineCount(1);
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
    }

    @BeforeEach
    void init() throws IOException {
        fleet = temporary.resolve("security");
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        good(run(
                "security",
                "init",
                "--fleet",
                "prod",
                "--kafka",
                "b1:9093,kafka-2",
                "--services",
                "s1,s2",
                "--issuer",
                "https://localhost:" + port));
    }

    @Test
    void initCreatesOneDirectoryPerComponentOnlyOnce() throws IOException {
        try (var folders = Files.list(fleet)) {
            assertThat(folders.map(folder -> folder.getFileName().toString()))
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
        refused(run("security", "init", "--fleet", "prod"), "already contains a CA");
    }

    @Test
    void rerunCompletesInterruptedInit() throws IOException {
        Path other = temporary.resolve("other");
        Path inTheWay = Files.createFile(Files.createDirectory(other).resolve("kafka-2"));
        String[] init = {
            "security", "init", "--fleet", "test", "--services", "s1", "--kafka", "kafka-2", other.toString()
        };
        assertThat(run(init).code()).isNotEqualTo(ExitCode.SUCCESS);

        Files.delete(inTheWay);
        refused(
                run("security", "init", "--fleet", "prod", "--services", "s1", other.toString()),
                "is named test: specify --fleet test");
        good(run(init));

        assertThat(Credentials.read(new CredentialsFolder(inTheWay)).identity().uri())
                .isEqualTo("pgbaton://test/server/kafka-2");
        assertThat(other.resolve("admin.token")).exists();
        refused(run(init), "already contains a CA");
    }

    @Test
    void initRecreatesIncompleteCa() throws IOException {
        Path other = temporary.resolve("other");
        Path inTheWay = Files.createFile(Files.createDirectory(other).resolve("failover-s1"));
        String[] init = {"security", "init", "--fleet", "test", "--services", "s1", other.toString()};
        assertThat(run(init).code()).isNotEqualTo(ExitCode.SUCCESS);
        Files.delete(inTheWay);
        // This is the last CA file that is written.
        Files.delete(other.resolve("authority/revoked.crl"));

        good(run(init));

        good(run("security", "status", "--folder", other.toString()));
    }

    @Test
    void issueDoesNotOverwriteKeysOfAnotherIdentity() throws IOException {
        String before = Files.readString(fleet.resolve("monitor-s1/tls.crt"));

        refused(run("security", "issue", "server/monitor-s1"), "contains the keys of pgbaton://prod/service/monitor/s1");
        refused(run("security", "issue", "server/authority"), "contains the CA's key");
        assertThat(Files.readString(fleet.resolve("monitor-s1/tls.crt"))).isEqualTo(before);

        good(run("security", "issue", "person/alice/viewer/orders"));
        good(run("security", "issue", "person/alice/operator/orders"));
    }

    @Test
    void dryRunWritesNothing() {
        Path other = temporary.resolve("other");

        Run run = good(run("security", "init", "--fleet", "test", "--dry-run", "--json", other.toString()));

        assertThat(run.out()).contains("create the CA of fleet test", "pgbaton security join CLUSTER NODE");
        assertThat(other).doesNotExist();
    }

    @Test
    void initValidatesAddressesBeforeWriting() {
        Path other = temporary.resolve("other");

        refused(
                run("security", "init", "--fleet", "test", "--issuer", "http://s1:8741", other.toString()),
                "--issuer \"http://s1:8741\" is not a valid enrollment URL: expected https://HOST:8741");
        refused(
                run("security", "init", "--fleet", "test", "--services", "s1,me@s2", other.toString()),
                "--services \"me@s2\" is not a valid host name or IP address");
        assertThat(other).doesNotExist();
    }

    @Test
    void nextStepsUseAbsolutePaths() {
        assertThat(good(run("security", "init", "--fleet", "test", "--dry-run", "here"))
                        .out())
                .contains("pgbaton.security.authority="
                        + Path.of("here/authority").toAbsolutePath());
    }

    @Test
    void refusesToIssueIfCaSecretsAreWorldReadable() throws IOException {
        for (String secret : List.of("fleet.key", "heartbeat.keys", "token.key")) {
            Path file = fleet.resolve("authority").resolve(secret);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

            refused(run("security", "issue", "node/orders/7"), "is accessible to other users: run chmod 0600 " + file);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        }
        assertThat(fleet.resolve("node-orders-7")).doesNotExist();
    }

    private EnrolmentService service() throws IOException {
        return EnrolmentService.start(
                new CredentialsFolder(fleet.resolve("failover-s1")),
                new CredentialsIssuer(new AuthorityFolder(fleet.resolve("authority")), InstantSource.system()),
                port);
    }

    private String token(String... more) {
        List<String> words = new ArrayList<>(List.of("security", "join", "orders", "1"));
        words.addAll(List.of(more));
        Run run = good(run(words.toArray(String[]::new)));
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
        String token = token();
        try (EnrolmentService _ = service()) {
            assertThat(good(run("node", "enrol", "--join", token, "-f", conf.toString(), "--dry-run"))
                            .out())
                    .contains("would be done: create credentials for db1.example.org");
            Run run = good(run("node", "enrol", "--join", token, "-f", conf.toString(), "--postgres"));

            Path credentials = temporary.resolve("credentials");
            assertThat(Credentials.read(new CredentialsFolder(credentials))
                            .identity()
                            .uri())
                    .isEqualTo("pgbaton://prod/node/orders/1");
            assertThat(Files.readString(conf)).endsWith("\ncredentials='" + credentials + "'\n");
            assertThat(run.out())
                    .contains("     ssl_key_file = '" + credentials + "/tls.key'\n")
                    .contains("     hostssl replication \"pgbaton\" all scram-sha-256 clientcert=verify-ca\n")
                    .doesNotContain(token);
            refused(
                    run("node", "enrol", "--join", token, "-f", conf.toString()),
                    "enrollment failed: the join token of node 1");
        }
        assertThat(run("node", "enrol", "--join", token(), "-f", conf.toString())
                        .code())
                .as("the failover service is down")
                .isEqualTo(ExitCode.CONNECTION);
        Path elsewhere = temporary.resolve("elsewhere");
        assertThat(run("node", "enrol", "--join", token(), "--hosts", "db1", "--output", elsewhere.toString())
                        .code())
                .isEqualTo(ExitCode.CONNECTION);
        assertThat(elsewhere).as("a failed enrollment leaves no directory").doesNotExist();
    }

    @Test
    void doesNotPrintInvalidJoinToken() {
        Run run = run("node", "enrol", "--join", "pgbaton-join.SECRET", "--output", "x", "--hosts", "db1");

        refused(run, "the join token is invalid");
        assertThat(run.err()).doesNotContain("SECRET");
    }

    @Test
    void statusListsCredentialsUntilRevoked() {
        good(run("security", "issue", "node/orders/7", "--hosts", "db7"));
        good(run("token", "create", "--role", "operator", "--clusters", "orders-*", "--ttl", "8h", "alice"));

        assertThat(good(run("security", "status")).out())
                .contains("pgbaton://prod/node/orders/7", "alice, operator of orders-*")
                .doesNotContain("revoked");
        good(run("security", "status", "--json"));
        good(run("security", "revoke", "node/orders/7", "--json"));
        good(run("token", "revoke", "alice"));
        assertThat(good(run("security", "status")).out()).contains("revoked").doesNotContain("alice");
        refused(run("security", "revoke", "node/orders/7"), "has no valid certificate");
        refused(run("token", "revoke", "alice"), "no valid token matches alice");
        refused(run("security", "revoke", "orders/7"), "is not a valid identity in fleet prod: expected a value such as node/orders/1");
    }

    private AuthorityFolder authority() {
        return new AuthorityFolder(fleet.resolve("authority"));
    }

    @Test
    void revokeWithdrawsUnusedJoinToken() {
        String unused = token();

        assertThat(good(run("security", "revoke", "node/orders/1")).out())
                .contains("withdraw the unused join token of pgbaton://prod/node/orders/1");

        JoinToken stolen = JoinToken.parse(unused);
        assertThat(new JoinTokens(authority(), InstantSource.system()).find(stolen.id(), stolen.secret()))
                .isInstanceOf(JoinTokens.Closed.class);
        refused(run("security", "revoke", "node/orders/1"), "has no valid certificate");
    }

    /// An expired certificate is still accepted during the two-week grace period, and `renew --readmit` can renew
    /// it.
    @Test
    void revokesExpiredCertificate() {
        Identity node = new Identity.Node("prod", new ClusterId("orders"), new NodeId(7));
        CredentialsFolder stolen = new NewCredentials(
                        Authority.open(authority(), InstantSource.system()), Duration.ofMinutes(-1))
                .write(node, List.of("db7"), temporary.resolve("stolen"));

        good(run("security", "revoke", "node/orders/7"));

        assertThat(new IssuedCertificates(authority()).revoked())
                .contains(PemFile.certificates(stolen.certificate()).getFirst().getSerialNumber());
    }

    private void ended(int node, Duration ago) {
        new NewCredentials(Authority.open(authority(), InstantSource.system()), ago.negated())
                .write(
                        new Identity.Node("prod", new ClusterId("orders"), new NodeId(node)),
                        List.of("db" + node),
                        temporary.resolve("node-" + node));
    }

    @Test
    void statusListsLongExpiredCertificateWithoutFailing() {
        ended(7, Duration.ofDays(40));
        assertThat(good(run("security", "status")).out()).contains("pgbaton://prod/node/orders/7");

        ended(8, Duration.ofDays(1));
        assertThat(run("security", "status").code()).isEqualTo(ExitCode.ISSUES_FOUND);
    }

    @Test
    void journalRecordsJoinTokenWithoutSecret() throws IOException {
        JoinToken made = JoinToken.parse(token());

        assertThat(Files.readString(authority().journal()))
                .contains(" created a join token for node 1 of orders, valid until ")
                .doesNotContain(made.secret());
    }

    /// Renews a certificate repeatedly until a renewal is refused.
    private List<BigInteger> renewals(Credentials.KeyPairOf stolen) throws GeneralSecurityException {
        CredentialsIssuer issuer = new CredentialsIssuer(authority(), InstantSource.system());
        List<BigInteger> got = new ArrayList<>();
        Credentials.KeyPairOf own = stolen;
        while (!Thread.currentThread().isInterrupted()) {
            KeyPair next = FreshKeys.forTls();
            RenewalRequest request =
                    RenewalRequest.of(own, System.currentTimeMillis(), List.of(SigningRequest.of(next, List.of())));
            if (!(issuer.renew(request) instanceof CredentialsIssuer.Issued(IssuedCredentials issued))) {
                break;
            }
            X509Certificate certificate = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(
                            new ByteArrayInputStream(issued.certificates().getFirst()));
            got.add(certificate.getSerialNumber());
            own = new Credentials.KeyPairOf(List.of(certificate), next.getPrivate());
        }
        return got;
    }

    @Test
    void revocationCoversConcurrentRenewals() throws Exception {
        good(run("security", "issue", "node/orders/7", "--hosts", "db7"));
        Credentials.KeyPairOf stolen = Credentials.read(new CredentialsFolder(fleet.resolve("node-orders-7")))
                .tls();
        ExecutorService thief = Executors.newSingleThreadExecutor();
        try {
            Future<List<BigInteger>> got = thief.submit(() -> renewals(stolen));

            good(run("security", "revoke", "node/orders/7"));

            assertThat(new IssuedCertificates(authority()).revoked()).containsAll(got.get());
        } finally {
            thief.shutdownNow();
        }
    }

    @Test
    void printsOnlyTokenToStdout() {
        Run run = good(run("token", "create", "--role", "viewer", "bob"));

        assertThat(run.out().strip()).matches("[\\w-]+\\.[\\w-]+\\.[\\w-]+");
        assertThat(run.err()).contains("bob has the viewer role on clusters * until");
        good(run("token", "create", "--role", "viewer", "--dry-run", "--json"));
        refused(run("token", "create", "--role", "root"), "unknown role \"root\"");
        refused(run("token", "create", "--role", "viewer", "--clusters", "a b"), "invalid cluster selector");
        refused(run("token", "create", "--role", "viewer", "--ttl", "400d"), "365 days");
    }

    @Test
    void enforcesOrderOfRotationSteps() {
        refused(
                run("security", "rotate", "authority", "use"),
                "there is no new CA yet: run `pgbaton security rotate authority prepare`");
        assertThat(good(run("security", "rotate", "heartbeats")).out()).contains("no rotation is in progress");
        assertThat(good(run("security", "rotate", "heartbeats", "prepare", "--json"))
                        .out())
                .contains("the new key is being distributed; next: use");
        refused(run("security", "rotate", "heartbeats", "use"), "(use --now to skip the wait)");
        good(run("security", "rotate", "heartbeats", "use", "--now"));
        good(run("security", "rotate", "decisions", "use"));
        assertThat(run("security", "status").out())
                .contains("rotation in progress (decisions)", "rotation in progress (heartbeats): heartbeats are signed with the new key; next: finish");
        refused(run("security", "rotate", "heartbeats", "jump"), "unknown step \"jump\"");
        refused(run("security", "rotate", "everything"), "unknown key \"everything\"");
    }

    @Test
    void rejectsConcurrentRotation() throws IOException {
        try (FileChannel file = PrivateFile.openLock(fleet.resolve("rotation.lock"));
                FileLock _ = file.lock()) {
            refused(run("security", "rotate", "heartbeats", "prepare"), "another key rotation command is running");
            assertThat(good(run("security", "rotate", "heartbeats")).out()).contains("no rotation is in progress");
        }
        good(run("security", "rotate", "heartbeats", "prepare"));
    }

    @Test
    void renewsOnlyDueCertificatesUnlessForced() throws IOException {
        Path certificate = fleet.resolve("kafka-b1/tls.crt");
        String before = Files.readString(certificate);

        assertThat(good(run("security", "renew")).out()).contains("no certificates are due for renewal");
        assertThat(Files.readString(certificate)).isEqualTo(before);
        assertThat(good(run("security", "renew", "kafka-b1", "--now")).out()).contains("Load the new certificate on kafka-b1");
        assertThat(Files.readString(certificate)).isNotEqualTo(before);
        assertThat(Files.readString(fleet.resolve("kafka-b1/keystore.pem"))).contains(Files.readString(certificate));
        refused(run("security", "renew", "kafka-9"), "no credentials named kafka-9 in");
        assertThat(good(run("security", "renew", "--readmit", "2h")).out())
                .contains("allow components to renew expired certificates until");

        refused(
                run(
                        "security",
                        "renew",
                        "--now",
                        "--folder",
                        fleet.resolve("person-admin").toString()),
                "can be renewed only on the CA host: run `pgbaton security issue 'person/admin/admin/*'");

        // A broker host has only its own credentials, so it renews through the failover service.
        try (EnrolmentService _ = service()) {
            String renewed = Files.readString(certificate);
            good(run(
                    "security",
                    "renew",
                    "--now",
                    "--folder",
                    fleet.resolve("kafka-b1").toString()));
            assertThat(Files.readString(certificate)).isNotEqualTo(renewed);
        }
    }

    @Test
    void printsKafkaSettingsAndAclCommands() throws IOException {
        assertThat(good(run("security", "kafka", "--bus", "b1:9093")).out())
                .contains(
                        "super.users=User:server;User:admin\n",
                        "--bootstrap-server b1:9093 --command-config " + fleet.resolve("person-admin/kafka.properties"))
                .doesNotContain("transaction.max.timeout.ms");
        good(run("security", "kafka", "--json"));
        assertThat(good(run("security", "kafka", "--notifier-topic", "alerts,pages"))
                        .out())
                .contains("User:notifier --topic alerts --operation Write", "--topic pages --operation Write");
        for (String name : List.of("pgbaton.decisions", "*", "a b")) {
            refused(run("security", "kafka", "--notifier-topic", name), "is invalid: use only A-Z");
        }
        assertThat(Files.readString(fleet.resolve("person-admin/kafka.properties")))
                .contains("keystore.pem");
        refused(run("security", "kafka", "--apply"), "--apply requires --bus");
    }

    @Test
    void missingCaSuggestsInit() {
        refused(run("security", "status", "--folder", "/nonexistent"), "run `pgbaton security init` to create a CA");
    }
}
