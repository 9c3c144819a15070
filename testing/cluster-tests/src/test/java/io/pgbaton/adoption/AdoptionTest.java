package io.pgbaton.adoption;

import static io.pgbaton.adoption.RepmgrCluster.NODES;
import static io.pgbaton.adoption.RepmgrCluster.PRIMARY;
import static io.pgbaton.adoption.RepmgrCluster.STANDBY;
import static io.pgbaton.adoption.RepmgrCluster.WITNESS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.ExternalCommand.Result;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs `pgbaton adopt` against a real repmgr cluster: a primary, a standby and a witness, each with repmgrd.
@RealKafka
@Tag("features")
class AdoptionTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static RepmgrCluster repmgr;
    private static AdoptingInstallation pgbaton;
    private static List<String> startTimes;

    @BeforeAll
    static void createCluster(KafkaBroker broker) throws IOException {
        repmgr = new RepmgrCluster();
        repmgr.create();
        pgbaton = new AdoptingInstallation(repmgr.directory(), repmgr::conf, broker);
        startTimes = repmgr.startTimes(NODES);
    }

    @AfterAll
    static void tearDown() {
        if (pgbaton != null) {
            pgbaton.close();
        }
        if (repmgr != null) {
            repmgr.close();
        }
    }

    /// Follows the migration guide, including its rollback.
    @Test
    void adoptsClusterAfterAnAttemptThatWasUndone() throws IOException {
        dryRunFindsHealthyClusterAndChangesNothing();
        reportsBlockersAndWritesNothing();
        writesAgentConfForEachNodeAndUndoesIt();
        agentRefusesServerManagedByRepmgrd();
        observingAgentsChangeNothingAndCanBeRemoved();
        repmgrStillFailsOverAfterUndo();
        registersClusterWithoutRestartingPostgres();
        finishIsIdempotentAndUndoIsRefusedAfterward();
        adoptedClusterFailsOver();
    }

    private static void dryRunFindsHealthyClusterAndChangesNothing() throws IOException {
        Result result = pgbaton.adopt(STANDBY, "--dry-run", "--json");

        assertThat(result.status()).as(result.output()).isZero();
        JsonNode survey = new ObjectMapper().readTree(result.output()).get("survey");
        assertThat(survey.get("findings"))
                .extracting(finding -> finding.get("level").asText())
                .containsOnly("FINE");
        assertThat(survey.get("nodes"))
                .extracting(node ->
                        node.get("type").asText() + " " + node.at("/found/as").asText() + " "
                                + node.at("/found/repmgrd").has("pid"))
                .containsExactly("PRIMARY PRIMARY true", "STANDBY STANDBY true", "WITNESS PRIMARY true");
        assertThat(pgbaton.agentConf(STANDBY)).doesNotExist();
    }

    private static void reportsBlockersAndWritesNothing() {
        repmgr.query(PRIMARY, "UPDATE repmgr.nodes SET type = 'standby' WHERE node_id = 1 RETURNING 1");
        Result result = pgbaton.prepare(PRIMARY);
        repmgr.query(PRIMARY, "UPDATE repmgr.nodes SET type = 'primary' WHERE node_id = 1 RETURNING 1");

        assertThat(result.status()).isEqualTo(25);
        assertThat(result.output())
                .contains("must    primary in repmgr.nodes: none")
                .contains("must    node 1 (n1): registered as standby, running as primary");
        assertThat(pgbaton.agentConf(PRIMARY)).doesNotExist();
    }

    private static void writesAgentConfForEachNodeAndUndoesIt() throws IOException {
        for (int node : NODES) {
            assertThat(pgbaton.prepare(node)).extracting(Result::status).isEqualTo(0);
            assertThat(pgbaton.agentConf(node)).exists();
        }
        assertThat(Files.readString(pgbaton.agentConf(PRIMARY)))
                .contains("priority='101'", "failover='automatic'", "-p " + repmgr.port(PRIMARY))
                .doesNotContain("promote_command");
        assertThat(Files.readString(pgbaton.agentConf(WITNESS)))
                .contains("witness='on'")
                .doesNotContain("conninfo");

        for (int node : NODES) {
            assertThat(pgbaton.adopt(node, "--undo").status()).isZero();
            assertThat(pgbaton.agentConf(node)).doesNotExist();
        }
    }

    private static void agentRefusesServerManagedByRepmgrd() throws IOException {
        for (int node : NODES) {
            pgbaton.prepare(node);
            pgbaton.setStateDirectory(node);
        }
        Result result = pgbaton.tryToStartAgent(PRIMARY);

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output().strip().lines()).singleElement().asString().contains("repmgrd (pid ", "node 1 (n1)");
        assertThat(repmgr.data(PRIMARY).resolve("standby.signal")).doesNotExist();
    }

    private static void observingAgentsChangeNothingAndCanBeRemoved() throws IOException {
        pgbaton.startServices();
        List<String> settings = autoConfs();
        NODES.forEach(repmgr::stopRepmgrd);
        List<ProcessId> guards = NODES.stream().map(pgbaton::startAgent).toList();
        await("agent heartbeats")
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(pgbaton.pgbaton(
                                "primary", "register", "--cluster", "orders", "--node-id", "1", "--dry-run"))
                        .satisfies(result -> assertThat(result.output())
                                .contains("which is already writable, as the first primary")));
        assertThat(pgbaton.adopt(PRIMARY, "--undo").output()).contains("the agent of this node is running");

        guards.forEach(guard -> Signal.TERM.sendTo(guard.pid()));
        await("the guards to exit").atMost(TIMEOUT).until(() -> guards.stream().noneMatch(ProcessId::isAlive));
        for (int node : NODES) {
            Result undone = pgbaton.adopt(node, "--undo");
            assertThat(undone.status()).as(undone.output()).isZero();
        }
        assertThat(repmgr.data(PRIMARY).resolve("standby.signal")).doesNotExist();
        assertThat(repmgr.data(STANDBY).resolve("standby.signal")).exists();
        assertThat(repmgr.startTimes(NODES)).isEqualTo(startTimes);
        assertThat(autoConfs()).isEqualTo(settings);
    }

    private static void repmgrStillFailsOverAfterUndo() {
        // Without its repmgrd, the witness keeps the registrations from before the failover.
        List.of(PRIMARY, STANDBY).forEach(repmgr::startRepmgrd);
        repmgr.kill(PRIMARY);
        await("a promotion by repmgrd")
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> repmgr.query(STANDBY, "SELECT pg_is_in_recovery()").equals("f"));
        await("the update of repmgr.nodes")
                .atMost(TIMEOUT)
                .until(() -> repmgr.query(STANDBY, "SELECT type FROM repmgr.nodes WHERE node_id = 2")
                        .equals("primary"));
        repmgr.rejoin(PRIMARY, STANDBY);

        await("the old primary to stream").atMost(TIMEOUT).until(() -> hasStreamingStandby(STANDBY));
    }

    private static void registersClusterWithoutRestartingPostgres() throws IOException {
        startTimes = repmgr.startTimes(NODES);
        for (int node : NODES) {
            Result prepared = pgbaton.prepare(node);
            assertThat(prepared.status()).as(prepared.output()).isZero();
            pgbaton.setStateDirectory(node);
        }
        Result early = pgbaton.adopt(WITNESS, "--finish");
        assertThat(early.status()).isEqualTo(25);
        assertThat(early.output()).contains("stop repmgrd on n1");

        NODES.forEach(repmgr::stopRepmgrd);
        List.of(STANDBY, PRIMARY, WITNESS).forEach(pgbaton::startAgent);
        Result finished = pgbaton.adopt(WITNESS, "--finish");

        assertThat(finished.status()).as(finished.output()).isZero();
        assertThat(finished.output())
                .contains("node 2 is primary of orders", "orders is managed by pgbaton: 3 members");
        await("a healthy cluster")
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(pgbaton.pgbaton("cluster", "show", "orders"))
                        .extracting(Result::status)
                        .isEqualTo(0));
        assertThat(repmgr.startTimes(NODES)).isEqualTo(startTimes);
    }

    private static void finishIsIdempotentAndUndoIsRefusedAfterward() {
        assertThat(pgbaton.adopt(STANDBY, "--finish").status()).isZero();
        assertThat(pgbaton.adopt(STANDBY, "--undo").status()).isEqualTo(1);
        assertThat(pgbaton.agentConf(STANDBY)).exists();
    }

    private static void adoptedClusterFailsOver() {
        repmgr.kill(STANDBY);

        await("a new primary")
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> repmgr.query(PRIMARY, "SELECT pg_is_in_recovery()").equals("f"));
        await("the old primary to stream").atMost(TIMEOUT).until(() -> hasStreamingStandby(PRIMARY));
    }

    private static boolean hasStreamingStandby(int upstream) {
        return repmgr.query(upstream, "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'")
                .equals("1");
    }

    private static List<String> autoConfs() throws IOException {
        return List.of(
                Files.readString(repmgr.data(PRIMARY).resolve("postgresql.auto.conf")),
                Files.readString(repmgr.data(STANDBY).resolve("postgresql.auto.conf")));
    }
}
