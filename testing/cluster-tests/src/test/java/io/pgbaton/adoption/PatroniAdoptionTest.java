package io.pgbaton.adoption;

import static io.pgbaton.adoption.PatroniCluster.NODES;
import static io.pgbaton.adoption.PatroniCluster.PASSWORD;
import static io.pgbaton.adoption.PatroniCluster.TIMEOUT;
import static io.pgbaton.adoption.PatroniCluster.awaitValue;
import static io.pgbaton.adoption.PatroniCluster.eventually;
import static io.pgbaton.adoption.PatroniCluster.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Follows docs/installation/migrating-from-patroni.md, with clients on an unchanged HAProxy.
@Tag("patroni")
class PatroniAdoptionTest {

    private static final String SLOTS =
            "SELECT string_agg(slot_name, ',' ORDER BY slot_name) FROM pg_replication_slots WHERE NOT temporary";
    private static final String STREAMING =
            "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND application_name LIKE 'pg-%'";
    private static final String COMMIT = "SELECT pg_logical_emit_message(true, 'orders', '')";

    private final KafkaBroker broker = KafkaBroker.startIn(TestDirectories.temporary("kafka"));
    private final PatroniCluster patroni = new PatroniCluster();
    private final AdoptingInstallation pgbaton = new AdoptingInstallation(patroni.directory, patroni::conf, broker);
    private final List<ProcessId> guards = new ArrayList<>();

    @AfterEach
    void tearDown() {
        patroni.close();
        pgbaton.close();
        broker.close();
    }

    @ParameterizedTest(name = "synchronous: {0}")
    @ValueSource(booleans = {true, false})
    void adoptsFailsOverAndHandsBack(boolean synchronous) throws Throwable {
        pgbaton.startServices();
        patroni.create(synchronous);
        ExternalCommand.run(TIMEOUT, List.of(pgbench(patroni.port(1), "-i -s 5")));
        List<Long> postmasters = patroni.postmasters();
        reportsAndPrepares();
        if (!synchronous) {
            returnsBeforeRegistration();
        }
        withClients(
                synchronous ? patroni.proxies.keySet() : Set.of("primary", "replica", "async"),
                () -> takesOver(synchronous));
        assertThat(patroni.postmasters()).isEqualTo(postmasters);
        if (synchronous) {
            tagsMoveTheSynchronousStandby();
        } else {
            new ClientRouting(patroni, pgbaton).check();
        }
        failsOver();
        if (synchronous) {
            restartsForParameter();
        }
        withClients(Set.of("primary", "replica"), () -> handsBack(synchronous));
    }

    /// Patroni reduces `synchronous_node_count` to the available standbys, but in strict mode not below one.
    @Test
    void strictModeCommitsWhileOneOfTwoSynchronousStandbysIsDown() throws Exception {
        pgbaton.startServices();
        patroni.create(true);
        patroni.patronictl("edit-config --force -s synchronous_node_count=2");
        for (int node : NODES) {
            eventually(() -> assertThat(patroni.directory.resolve("n" + node + "/patroni.dynamic.json"))
                    .content()
                    .contains("synchronous_node_count"));
            succeeded(pgbaton.prepare(node));
            pgbaton.setStateDirectory(node);
        }
        patroni.patronictl("pause --wait");
        NODES.forEach(node -> guards.add(pgbaton.startAgent(node)));
        NODES.forEach(patroni::stopPatroni);
        // Patroni 4 leaves such a slot on every standby.
        query(
                patroni.port(2),
                "SELECT count(pg_create_physical_replication_slot('pg_1', true)) WHERE NOT EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = 'pg_1')");
        succeeded(pgbaton.adopt(1, "--finish"));
        assertThat(run("cluster policy show orders")).containsPattern("copy_member_slots +on");
        int primary = patroni.port(1);
        awaitValue(primary, "SHOW synchronous_standby_names", "ANY 2 (\"pg-2\", \"pg-3\")");

        shutDown(3);
        query(primary, COMMIT);

        shutDown(2);
        FutureTask<String> blocked = new FutureTask<>(
                () -> query("jdbc:postgresql://127.0.0.1:" + primary + "/postgres?socketTimeout=180", COMMIT));
        Thread.ofVirtual().start(blocked);
        awaitValue(
                primary,
                "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND query LIKE '%orders%'",
                "1");

        pgbaton.startAgent(3);
        assertThat(blocked).succeedsWithin(TIMEOUT);
        awaitValue(primary, "SHOW synchronous_standby_names", "ANY 1 (\"pg-3\")");
        pgbaton.startAgent(2);
        awaitValue(primary, "SHOW synchronous_standby_names", "ANY 2 (\"pg-2\", \"pg-3\")");
    }

    /// The guard leaves a server running that Patroni started, so its agent sends no heartbeat about the shutdown.
    private void shutDown(int node) {
        PatroniCluster.stop(guards.get(node - 1));
        Signal.INT.sendTo(patroni.server(node).postmaster().orElseThrow());
        eventually(() -> assertThat(patroni.server(node).all()).isEmpty());
    }

    /// Requires that no transaction through HAProxy fails during `work`.
    private void withClients(Set<String> checks, Executable work) throws Throwable {
        Map<String, ProcessId> clients = new TreeMap<>();
        for (String check : checks) {
            Files.deleteIfExists(patroni.log(check));
            patroni.awaitRouting(check);
            clients.put(
                    check,
                    patroni.start(
                            check,
                            Map.of(),
                            pgbench(
                                    patroni.proxy(check),
                                    "-n -c 2 -R 20 -T 1800" + (check.equals("primary") ? "" : " -S"))));
        }
        work.execute();
        // pgbench ends with its report when its timer's signal arrives.
        clients.forEach((check, client) -> {
            ExternalCommand.tryToRun(TIMEOUT, List.of("sh", "-c", "kill -s ALRM " + client.pid()));
            await().atMost(TIMEOUT).until(() -> !client.isAlive());
            assertThat(patroni.log(check))
                    .content()
                    .containsPattern("actually processed: [1-9]")
                    .doesNotContain("error", "abort")
                    .doesNotContainPattern("failed transactions: [1-9]");
        });
    }

    private String[] pgbench(int port, String options) {
        return ("env PGPASSWORD=" + PASSWORD + " " + patroni.binaries.program("pgbench")
                        + " -h 127.0.0.1 -U postgres -p " + port + " " + options + " postgres")
                .split(" ", -1);
    }

    private void reportsAndPrepares() throws IOException {
        assertThat(succeeded(pgbaton.adopt(2, "--dry-run")))
                .contains(
                        "node 2 (pg-2), a standby in a Patroni cluster of 3 nodes",
                        "lease=30s",
                        "permanent_slots=barman",
                        "etcd3.hosts: Kafka replaces",
                        "superuser.password: passfile")
                .doesNotContain(PASSWORD, "streaming-secret", "unsupported");
        assertThat(pgbaton.agentConf(2)).doesNotExist();
        succeeded(pgbaton.prepare(2));
        assertThat(succeeded(pgbaton.prepare(2))).contains("is up to date");
        succeeded(pgbaton.adopt(2, "--undo"));
        assertThat(patroni.directory).isDirectoryNotContaining("glob:**/agent2*");
        for (int node : NODES) {
            succeeded(pgbaton.prepare(node));
            pgbaton.setStateDirectory(node);
        }
        assertThat(pgbaton.tryToStartAgent(1).output()).contains("Patroni (pid", "patronictl pause");
    }

    private void returnsBeforeRegistration() throws IOException {
        Path signal = patroni.directory.resolve("n1/standby.signal");
        patroni.patronictl("pause --wait");
        ProcessId guard = pgbaton.startAgent(1);
        patroni.stopPatroni(1);
        eventually(() -> assertThat(signal).exists());

        PatroniCluster.stop(guard);
        run("adopt --undo --output " + pgbaton.agentConf(1));
        assertThat(signal).doesNotExist();
        patroni.startPatroni(1);
        patroni.awaitStatus(1, "/primary", 200);
        patroni.patronictl("resume --wait");

        succeeded(pgbaton.prepare(1));
        pgbaton.setStateDirectory(1);
    }

    private void takesOver(boolean synchronous) throws SQLException {
        String confirming =
                "SELECT string_agg(application_name, ',') FROM pg_stat_replication WHERE sync_state <> 'async'";
        String before = query(patroni.port(1), confirming);
        patroni.patronictl("pause --wait");
        NODES.forEach(node -> guards.add(pgbaton.startAgent(node)));
        assertThat(pgbaton.adopt(3, "--finish").output()).contains("Patroni: running on pg-1, pg-2, pg-3");
        NODES.forEach(patroni::stopPatroni);
        assertThat(succeeded(pgbaton.adopt(3, "--finish"))).contains("orders is managed by pgbaton: 3 members");
        awaitValue(patroni.port(1), SLOTS, "barman,repmgr_slot_2,repmgr_slot_3");
        awaitValue(patroni.port(2), SLOTS, "barman");
        awaitValue(patroni.port(3), SLOTS, "barman");
        succeeded(pgbaton.adopt(1, "--finish"));
        assertThat(pgbaton.pgbaton("cluster", "rotate-password", "orders", "--dry-run")
                        .output())
                .contains("roles taken over from Patroni");
        assertThat(run("cluster policy show orders")).containsPattern("lease +30s");
        awaitValue(patroni.port(1), "SHOW synchronous_standby_names", synchronous ? "ANY 1 (\"" + before + "\")" : "");
        eventually(() -> assertThat(run("cluster show orders")).doesNotContain("pending restart"));
    }

    private void tagsMoveTheSynchronousStandby() {
        int first = patroni.status(2, "/sync") == 200 ? 2 : 3;
        int second = 5 - first;
        run("node tag --cluster orders --node-id " + first + " nosync=true");
        patroni.awaitStatus(second, "/sync", 200);
        patroni.awaitStatus(first, "/async", 200);
        awaitValue(patroni.port(1), "SHOW synchronous_standby_names", "ANY 1 (\"pg-" + second + "\")");
        run("node tag --cluster orders --node-id " + first + " --remove nosync");
    }

    private void failsOver() throws SQLException {
        eventually(() -> run("cluster what-if orders"));
        String count = "SELECT count(*) FROM pgbench_history";
        String rows = query(patroni.port(1), count);
        patroni.server(1).signalAll(Signal.KILL);
        awaitValue(patroni.proxy("primary"), "SELECT inet_server_port() <> " + patroni.port(1), "t");
        awaitValue(patroni.proxy("primary"), STREAMING, "2");
        awaitValue(patroni.proxy("primary"), count, rows);
        eventually(() -> run("cluster show orders"));
    }

    /// Patroni put `max_connections` on the command line of the servers that it started.
    private void restartsForParameter() {
        run("cluster config set orders max_connections=110");
        NODES.forEach(node -> eventually(() -> assertThat(
                        PatroniCluster.get(pgbaton.agentPort(node), "/patroni").body())
                .contains("\"pending_restart\":true", "\"rack\":\"r" + node)));
        run("cluster restart orders --pending");
        NODES.forEach(node -> awaitValue(patroni.port(node), "SHOW max_connections", "110"));
        eventually(() -> assertThat(run("cluster show orders")).doesNotContain("pending restart"));
    }

    private void handsBack(boolean synchronous) throws IOException {
        List<Integer> order = NODES.stream()
                .sorted(Comparator.comparingInt(node -> patroni.status(node, "/primary")))
                .toList();
        int primary = order.getFirst();
        String memberSlots = "pg_" + order.get(1) + ",pg_" + order.get(2);
        List<Long> postmasters = patroni.postmasters();
        run("cluster detach orders");
        patroni.setHealthChecks("disable");
        for (int node : order) {
            eventually(() -> assertThat(pgbaton.state(node).resolve("detached")).isNotEmptyFile());
            PatroniCluster.stop(guards.get(node - 1));
            awaitValue(
                    patroni.port(node),
                    SLOTS + (node == primary ? " AND restart_lsn IS NULL" : ""),
                    node == primary ? memberSlots : "null");
            patroni.startPatroni(node);

            patroni.awaitStatus(node, node == primary ? "/primary" : "/replica", 200);
        }
        patroni.setHealthChecks("enable");
        patroni.patronictl("resume --wait");
        awaitValue(patroni.port(primary), SLOTS, "barman," + memberSlots);
        awaitValue(patroni.port(primary), STREAMING, "2");
        awaitValue(
                patroni.port(primary),
                "SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'sync'",
                synchronous ? "1" : "0");
        awaitValue(
                patroni.proxy("primary"),
                "INSERT INTO pgbench_history (tid) VALUES (1) RETURNING inet_server_port()",
                Integer.toString(patroni.port(primary)));
        assertThat(patroni.postmasters()).isEqualTo(postmasters);
    }

    private String run(String command) {
        return pgbaton.succeeds(command);
    }

    private static String succeeded(ExternalCommand.Result result) {
        assertThat(result.status()).as(result.output()).isZero();
        return result.output();
    }
}
