package io.pgbaton.realcluster;

import static io.pgbaton.realcluster.Sandbox.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Combines the features that affect an election on a running cluster (rules E1 to E3). In each test, n1 is the
/// primary.
@Tag("failover")
class ElectionRulesTest {

    private static final String ROWS = "SELECT count(*) FROM paid";
    private static final String INSERT = "INSERT INTO paid SELECT generate_series(1, 1000)";
    private static final String STOP_CLIENT =
            "SELECT pg_terminate_backend(pid) FROM pg_stat_replication WHERE application_name = 'N2'";

    @RegisterExtension
    static final Sandbox sandbox = Sandbox.with("--clusters=1", "--standbys=2");

    private final Map<Integer, String> configurations = new HashMap<>();

    @BeforeEach
    void createTable() throws Exception {
        sandbox.restore();
        execute("DROP TABLE IF EXISTS paid", "CREATE TABLE paid (i int)");
    }

    @AfterEach
    void restoreConfiguration() throws Exception {
        for (var original : configurations.entrySet()) {
            Files.writeString(sandbox.agentConf(original.getKey()), original.getValue());
            reload(original.getKey());
        }
    }

    @Test
    void copiesLastCommitsFromStandbyWithPriorityZero() throws Exception {
        commitOnlyToStandbyWithPriorityZero();

        host(1).kill(FaultTarget.HOST);

        awaitPrimary(2);
        awaitRows(2, 3);
    }

    @Test
    void copiesFromCrashedPrimaryAndFromStandbyInOnePromotion() throws Exception {
        commitOnlyToStandbyWithPriorityZero();
        suspendSender("n3");
        execute("UPDATE paid SET i = 0");

        host(1).kill(FaultTarget.POSTGRES);

        awaitPrimary(2);
        assertThat(sandbox.query(node(2), ROWS + " WHERE i = 0")).containsExactly("1000");
    }

    @Test
    void promotesOtherSynchronousStandbyWhenHookFails() throws Exception {
        configure(2, "pre_promote_command = 'false'", "priority = 200");
        synchronousMode("on", "n2", "n3");
        execute(INSERT);
        awaitRows(2, 3);

        host(1).kill(FaultTarget.HOST);

        awaitPrimary(3);
        awaitRows(2, 3);
    }

    @Test
    void revertedPrimaryDoesNotResumeDuringPause() throws Exception {
        synchronousMode("off");
        sandbox.succeeds("service pause orders --reason patching");
        execute("CHECKPOINT");
        shell(1, "mkdir snapshot; cp -a data state snapshot || true");
        execute(INSERT);
        awaitRows(2, 3);

        host(1).kill(FaultTarget.HOST);
        shell(1, "rm -r data state; mv snapshot/* .; rmdir snapshot");
        host(1).start();
        eventually(
                () -> assertThat(sandbox.succeeds("cluster explain orders")).contains("lacks WAL that it had written"));
        sandbox.succeeds("service unpause orders");

        awaitPrimary(2);
        awaitRows(1, 2, 3);
    }

    @Test
    void standbyThatIsRestoredFromBackupProvesNoCommit() throws Exception {
        sandbox.succeeds("node tag --cluster orders --node-id 3 nosync=true");
        synchronousMode("strict", "n2");
        shell(2, client("pg_basebackup") + " -D backup -c fast");
        // Recovery reads ahead, so the commit must be well past the end of the backup.
        execute(
                "SELECT pg_logical_emit_message(true, 'fill', repeat('x', 1000000)) FROM generate_series(1, 4)",
                "SELECT pg_switch_wal()",
                INSERT);
        String segment = sandbox.query(node(1), "SELECT pg_walfile_name(pg_current_wal_lsn())")
                .getFirst();
        awaitRows(2, 3);
        // A standby starts to stream only when the archive has nothing more, so a slow archive keeps it behind.
        shell(2, "touch hold");
        configure(
                2,
                "clone_command = 'cp -a " + directory(2) + "/backup/. \"$PGBATON_CLONE_DIRECTORY\"'",
                "clone_restore_command = 'while [ -e " + directory(2) + "/hold -a %f = " + segment
                        + " ]; do sleep 1; done; test %f != " + segment + " && cp " + sandbox.dataDirectory(1)
                        + "/pg_wal/%f %p'");
        shell(2, "rm -r data/pg_notify");
        host(2).kill(FaultTarget.POSTGRES);
        eventually(() -> sandbox.succeeds("node reinit --cluster orders --node-id 2 --dry-run"));
        sandbox.pgbaton("node", "reinit", "--cluster", "orders", "--node-id", "2", "--wait", "1");
        eventually(() -> assertThat(sandbox.query(node(2), ROWS)).containsExactly("0"));

        Term before = sandbox.view().term();
        host(1).kill(FaultTarget.POSTGRES);

        eventually(() -> assertThat(sandbox.view().term()).isNotEqualTo(before));
        awaitPrimary(1);
        awaitRows(1, 3);
        shell(2, "rm hold");
        awaitRows(2);
        sandbox.succeeds("node tag --cluster orders --node-id 3 --remove nosync");
    }

    @Test
    void foreignClientWithNameOfMemberConfirmsNoCommit() throws Exception {
        synchronousMode("on", "n2", "n3");
        startClientNamedAfterN2();
        try {
            eventually(() -> {
                Sandbox.Result whatIf = sandbox.pgbaton("cluster", "what-if", "orders");
                assertThat(whatIf.status()).isNotZero();
                assertThat(whatIf.output()).contains("n2 shares its name with another replication client");
            });
            awaitSynchronous("n3");
            eventually(() -> assertThat(
                            sandbox.get(sandbox.monitorUrl("/api/v1/findings")).toString())
                    .contains("n2 shares its name"));
        } finally {
            execute(STOP_CLIENT);
        }
        eventually(() -> sandbox.succeeds("cluster what-if orders"));
        awaitSynchronous("n2", "n3");
    }

    @Test
    void findsForeignClientWhileMemberIsDown() throws Exception {
        sandbox.succeeds("node tag --cluster orders --node-id 3 nosync=true");
        synchronousMode("strict", "n2");
        host(2).kill(FaultTarget.HOST);

        startClientNamedAfterN2();
        try {
            execute(INSERT);
            eventually(() -> assertThat(
                            sandbox.pgbaton("cluster", "what-if", "orders").output())
                    .contains("n2 shares its name"));
        } finally {
            execute(STOP_CLIENT);
        }

        assertThat(sandbox.pgbaton("cluster", "what-if", "orders").output()).contains("n2 shares its name");
        host(2).start();
        awaitRows(2);
        awaitFailoverPossible();
        sandbox.succeeds("node tag --cluster orders --node-id 3 --remove nosync");
    }

    @Test
    void lastSynchronousStandbyCanBeRetired() throws Exception {
        for (int node = 1; node <= 3; node++) {
            configure(node, "use_replication_slots = true");
        }
        synchronousMode("on", "n2", "n3");
        String slots = "SELECT slot_name FROM pg_replication_slots WHERE slot_name LIKE 'repmgr%'";
        eventually(() -> assertThat(sandbox.query(node(1), slots)).hasSize(2));

        for (int node : List.of(3, 2)) {
            sandbox.succeeds("standby unregister --cluster orders --node-id " + node);
            host(node).kill(FaultTarget.HOST);
        }

        assertThat(sandbox.view().members()).hasSize(1);
        eventually(() -> assertThat(sandbox.query(node(1), slots)).isEmpty());
        for (int node : List.of(2, 3)) {
            host(node).start();
            eventually(() -> sandbox.succeeds("standby register --cluster orders --node-id " + node));
        }
    }

    private void commitOnlyToStandbyWithPriorityZero() throws Exception {
        synchronousMode("off");
        configure(3, "priority = 0");
        eventually(() -> assertThat(
                        sandbox.view().member(new NodeId(3)).orElseThrow().electable())
                .isFalse());
        awaitFailoverPossible();

        suspendSender("n2");
        execute(INSERT);
        awaitRows(3);
    }

    private static void startClientNamedAfterN2() {
        shell(
                2,
                "rm -rf wal; mkdir wal; PGAPPNAME=N2 setsid " + client("pg_receivewal")
                        + " -D wal --synchronous --no-loop >/dev/null 2>&1 &");
    }

    private static void synchronousMode(String mode, String... standbys) throws Exception {
        sandbox.succeeds("cluster policy set orders synchronous_mode=" + mode);
        awaitSynchronous(standbys);
        awaitFailoverPossible();
    }

    private static void awaitSynchronous(String... standbys) {
        eventually(() -> assertThat(sandbox.query(
                        node(1), "SELECT application_name FROM pg_stat_replication WHERE sync_state = 'quorum'"))
                .containsExactlyInAnyOrder(standbys));
    }

    private static void awaitFailoverPossible() {
        eventually(() -> sandbox.succeeds("cluster what-if orders"));
    }

    private void configure(int node, String... lines) throws IOException {
        String original = Files.readString(sandbox.agentConf(node));
        configurations.putIfAbsent(node, original);
        Files.writeString(sandbox.agentConf(node), original + String.join("\n", lines) + "\n");
        reload(node);
    }

    private static void reload(int node) {
        Optional<ProcessId> before = host(node).agent();
        host(node).reload();
        eventually(() -> assertThat(host(node).agent()).isPresent().isNotEqualTo(before));
    }

    private static void suspendSender(String standby) {
        Signal.STOP.sendTo(Long.parseLong(
                sandbox.query(node(1), "SELECT pid FROM pg_stat_replication WHERE application_name = '" + standby + "'")
                        .getFirst()));
    }

    private static void awaitPrimary(int node) {
        eventually(() -> assertThat(sandbox.query(node(node), "SELECT pg_is_in_recovery()"))
                .containsExactly("f"));
    }

    private static void awaitRows(int... nodes) {
        for (int node : nodes) {
            eventually(() ->
                    assertThat(sandbox.query(node(node), ROWS)).as("n" + node).containsExactly("1000"));
        }
    }

    private static void execute(String... statements) {
        sandbox.fleet().servers().execute(node(1), "postgres", List.of(statements));
    }

    /// Returns the command of a PostgreSQL client that connects to n1.
    private static String client(String program) {
        return "env PGPASSFILE=" + sandbox.passfile() + " "
                + sandbox.fleet().binariesOf(node(1)).program(program) + " -h 127.0.0.1 -U pgbaton -p "
                + sandbox.serverPort(1);
    }

    private static void shell(int node, String script) {
        ExternalCommand.run(
                Duration.ofMinutes(1),
                sandbox.fleet()
                        .data(node(node))
                        .user()
                        .command(List.of("sh", "-ec", "cd " + directory(node) + "; " + script)));
    }

    private static Path directory(int node) {
        return Objects.requireNonNull(sandbox.dataDirectory(node).getParent());
    }

    private static Host host(int node) {
        return sandbox.fleet().host(node(node));
    }

    private static NodePlan node(int number) {
        return sandbox.fleet().plan().clusters().getFirst().nodes().get(number - 1);
    }
}
