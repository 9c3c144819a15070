package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Terminal;
import io.pgbaton.contracts.adopt.Finding;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `pgbaton adopt` with a stub agent that returns a recorded survey.
class AdoptTest {

    private static final Finding MUST = new Finding(
            Finding.Level.MUST,
            "wal_level",
            "minimal",
            "streaming replication is disabled",
            "ALTER SYSTEM SET wal_level = 'replica';",
            true);
    private static final Finding FINE = Finding.fine("hot_standby", "on", "is required");

    @TempDir
    Path directory;

    private StubAgentInstallation agent = new StubAgentInstallation(Path.of(""));
    private Path conf = Path.of("");

    @BeforeEach
    void install() throws IOException {
        agent = StubAgentInstallation.installed(directory);
        conf = agent.agentConf();
        agent.stubSurvey(StubAgentInstallation.RUNNING, FINE);
    }

    private Run adopt(String... options) {
        return agent.adopt(options);
    }

    private Run prepare(String... options) {
        return adopt(Run.words("--cluster orders --bus kafka:9092 --insecure", options));
    }

    @Test
    void writesAgentConfAndPrintsNextSteps() throws IOException {
        Run run = prepare();

        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.SUCCESS);
        assertThat(Files.readString(conf))
                .startsWith("# Made by pgbaton adopt from ")
                .contains("cluster='orders'\n", "bus='kafka:9092'\n", "http_listen='10.0.0.1:8008'\n", "node_id='1'\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(conf)))
                .isEqualTo("rw-r-----");
        assertThat(run.out())
                .contains("fine    hot_standby: on", "promote_command: the agent promotes automatically")
                .contains("Stop repmgrd on every node: n1 (pid 4711)", "Without one, a Kafka outage stops the primary")
                .contains("--cluster orders --failover-url URL --credentials DIR --token-file FILE");
    }

    @Test
    void requiresCredentialsOrInsecureForReachableAgent() throws IOException {
        Run run = adopt("--cluster", "orders", "--bus", "kafka:9092");

        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
        assertThat(run.err())
                .contains("at 10.0.0.1:8008", "`pgbaton security join orders 1`", "--insecure")
                .hasLineCount(1);
        assertThat(conf).doesNotExist();
        prepare();
        assertThat(Files.readString(conf)).contains("insecure='yes'");
    }

    @Test
    void includesKafkaCredentialsFromSeparateFile() throws IOException {
        prepare("--bus-conf", "/etc/pgbaton/kafka.conf");
        assertThat(Files.readString(conf)).contains("include='/etc/pgbaton/kafka.conf'\n");
        assertThat(prepare().out()).contains("is up to date");
    }

    @Test
    void reportsBlockersWithFixAndWritesNothing() throws IOException {
        agent.stubSurvey(StubAgentInstallation.RUNNING, MUST, FINE);
        Run run = prepare("--terse");

        assertThat(run.code()).isEqualTo(ExitCode.ISSUES_FOUND);
        assertThat(run.out())
                .contains("must    wal_level: minimal (streaming replication is disabled)")
                .contains("ALTER SYSTEM SET wal_level = 'replica';  -- requires a restart")
                .doesNotContain("hot_standby");
        assertThat(conf).doesNotExist();
    }

    @Test
    void dryRunNeedsNoClusterOrKafkaAndWritesNothing() throws IOException {

        assertThat(adopt("--dry-run").code()).isEqualTo(ExitCode.SUCCESS);
        assertThat(adopt("--dry-run").out()).contains("cluster='NAME'", "dry run: nothing was changed");
        agent.stubSurvey(StubAgentInstallation.RUNNING, MUST);
        assertThat(adopt("--dry-run").code()).isEqualTo(ExitCode.ISSUES_FOUND);
        assertThat(conf).doesNotExist();
    }

    @Test
    void writesSecretWithoutPrintingIt() throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), "0123456789abcdef0123\n");
        Run run = prepare("--secret-file", secret.toString());

        assertThat(Files.readString(conf)).contains("cluster_secret='0123456789abcdef0123'\n");
        assertThat(run.out()).contains("cluster_secret='…'").doesNotContain("0123456789abcdef0123");
        assertThat(prepare("--secret-file", secret.toString(), "--json").out()).doesNotContain("0123456789abcdef0123");
    }

    @Test
    void isIdempotentAndOverwritesOnlyWithForce() throws IOException {
        prepare();

        assertThat(adopt().out()).contains("is up to date");
        Files.writeString(conf, "node_id=1\n");
        assertThat(prepare().code()).isEqualTo(ExitCode.BAD_CONFIG);
        assertThat(prepare().err()).contains("use --force to overwrite it");
        assertThat(prepare("--force").code()).isEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void leavesNoFileIfAgentRejectsIt() throws IOException {
        Files.writeString(directory.resolve("home/bin/refusal"), "pgbaton-agent: bus: host:port\n");
        Run run = prepare();

        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
        assertThat(run.err()).isEqualTo("pgbaton: bus: host:port\n");
        assertThat(conf).doesNotExist();
        assertThat(directory.resolve("agent.conf.new")).doesNotExist();
    }

    @Test
    void undoRemovesOnlyFilesThatAdoptCreated() throws IOException {
        prepare("--http-listen", ClosedPort.FIRST.address());

        assertThat(adopt("--undo", "--dry-run").out()).contains("would be removed");
        assertThat(conf).exists();
        assertThat(adopt("--undo", "--json").out()).contains("\"removed\" : true");
        assertThat(conf).doesNotExist();
        assertThat(adopt("--undo").out()).contains("nothing to undo");
        Files.writeString(conf, "node_id=1\n");
        assertThat(adopt("--undo").err()).contains("was not created by adopt");
        assertThat(conf).exists();
    }

    @Test
    void undoRemovesStandbySignalFromPrimary() throws IOException {
        prepare("--http-listen", ClosedPort.FIRST.address());
        Path signal = Files.createFile(directory.resolve("standby.signal"));

        assertThat(adopt("--undo").code()).isEqualTo(ExitCode.SUCCESS);
        assertThat(signal).doesNotExist();
    }

    @Test
    void finishIsRefusedWhileRepmgrdRuns() throws IOException {
        Run run = adopt("--finish", "--cluster", "orders");

        assertThat(run.code()).isEqualTo(ExitCode.ISSUES_FOUND);
        assertThat(run.err()).contains("stop repmgrd on n1 (10.0.0.1), running (pid 4711)");
    }

    @Test
    void finishListsNodesThatHaveNotJoined() throws IOException {
        agent.stubSurvey(StubAgentInstallation.STOPPED, FINE);
        ClusterView.Reign reign = new ClusterView.Reign(new Term(1), new NodeId(1), null, null);
        ClusterView view = new ClusterView(ClusterFixtures.ORDERS, 3, reign, new Phase.Steady(), List.of());
        try (StubService failover = new StubService().returning("/api/v1/clusters/orders/view", view)) {
            Run run = adopt("--finish", "--cluster", "orders", "--wait", "0", "--failover-url", failover.url());

            assertThat(run.code()).isEqualTo(ExitCode.ISSUES_FOUND);
            assertThat(run.err()).contains("have not joined yet: n1, n2. Start their agents");
            assertThat(adopt("--finish", "--dry-run", "--json", "--cluster", "orders", "--failover-url", failover.url())
                            .out())
                    .contains("\"primary\" : 1");
        }
    }

    @Test
    void finishSubmitsTheRegistrationToAnInstanceThatDoesNotOwnTheCluster() throws IOException {
        agent.stubSurvey(StubAgentInstallation.STOPPED, FINE);
        try (StubService failover = new StubService()
                .failing("/api/v1/clusters/orders/view", 404, "Unknown cluster")
                .failing("/api/v1/clusters/orders/requests", 400, "the request has arrived")) {
            Run run = adopt("--finish", "--cluster", "orders", "--failover-url", failover.url());

            assertThat(run.err()).contains("the request has arrived");
        }
    }

    @Test
    void reportsUnreachableServerOnOneLine() throws IOException {
        Files.writeString(
                directory.resolve("home/bin/pgbaton-agent"),
                "#!/bin/sh\necho 'pgbaton-agent: 10.0.0.1 port 5432: connection refused' >&2\nexit 6\n",
                StandardCharsets.UTF_8);
        Run run = prepare();

        assertThat(run.code()).isEqualTo(ExitCode.CONNECTION);
        assertThat(run.err()).isEqualTo("pgbaton: 10.0.0.1 port 5432: connection refused\n");
    }

    @Test
    void failsOutsideCompleteInstallation() {
        Run run = Run.in(Map.of(), directory, Terminal.plain(), "adopt", "--dry-run");

        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
        assertThat(run.err()).contains("run adopt from a complete pgbaton installation");
    }
}
