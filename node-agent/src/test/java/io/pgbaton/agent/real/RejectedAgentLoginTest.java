package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.LocalSessions;
import io.pgbaton.agent.postgres.ServerProcesses;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.fleet.process.Signal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A server that rejects its agent's login is alive. It is not fenced, and the cause is reported.
@RealCluster
@Tag("agent-long")
class RejectedAgentLoginTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Test
    void primaryThatRejectsAgentStaysPrimaryAndCauseIsReported(TestCluster cluster) throws Exception {
        TestNode node = cluster.node(1);
        SelfSignedCertificates certificates = SelfSignedCertificates.createFor(node);
        node.server.initdb(
                "max_connections = 100",
                "ssl = on",
                "ssl_cert_file = '" + certificates.own() + "'",
                "ssl_key_file = '" + certificates.key() + "'");
        Path trusted = certificates.own().resolveSibling("trusted.crt");
        Files.copy(certificates.own(), trusted);
        node.reconfigure("conninfo", node.server.conninfo() + " sslmode=verify-ca sslrootcert=" + trusted);
        cluster.firstPrimary(node);
        Operator.createRole(node);

        Files.copy(certificates.foreign(), trusted, StandardCopyOption.REPLACE_EXISTING);
        Operator.terminateAgentSessions(node);
        assertThat(awaitRejectionDetails(cluster, 1))
                .containsIgnoringCase("certificat")
                .contains("sslrootcert");
        Files.copy(certificates.own(), trusted, StandardCopyOption.REPLACE_EXISTING);
        awaitRestored(cluster, 1);

        // only the operator role can log in, by any route
        Path hbaFile = node.server.dataDirectory().resolve("pg_hba.conf");
        List<String> before = Files.readAllLines(hbaFile);
        Files.write(hbaFile, List.of("host all operator all trust"));
        String loaded = Operator.query(node, "SELECT pg_conf_load_time()");
        Operator.execute(node, "SELECT pg_reload_conf()");
        // a client that reconnects before the postmaster has reloaded is admitted by the old rules
        await("the new rules")
                .atMost(TIMEOUT)
                .until(() -> !Operator.query(node, "SELECT pg_conf_load_time()").equals(loaded));
        Operator.terminateAgentSessions(node);
        assertThat(awaitRejectionDetails(cluster, 2))
                .contains("rejects the agent's connections")
                .contains("pg_hba.conf");
        cluster.await(1, beat -> beat.servesAs(Role.PRIMARY) && beat.server().wal() == null);
        node.replaceAgent();
        // the previous agent has already reported this
        assertThat(awaitRejectionDetails(cluster, 2)).contains("rejects the agent's connections");
        Operator.execute(node, "CREATE TABLE written ()");
        Files.write(hbaFile, before);
        // decisions that precede the agent's start are treated as addressed to the previous agent
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> node.get("/api/v1/node").body().contains("\"view\""));
        cluster.serve(node, ServiceAction.RELOAD);
        cluster.await(1, TestCluster::isObservedPrimary);
        awaitRestored(cluster, 2);

        node.reconfigure("conninfo", node.server.conninfo().replace("host=127.0.0.1", "host=db1.invalid"));
        node.replaceAgent();
        cluster.await(1, TestCluster::isObservedPrimary);
        assertThat(awaitRejectionDetails(cluster, 3)).contains("db1.invalid does not resolve");

        assertThat(cluster.events(1, EventKind.NODE_FENCED)).isEmpty();
        assertThat(cluster.events(1, EventKind.SERVER_DOWN)).isEmpty();
        assertThat(cluster.last(1).standing().fenced()).isEqualTo(Term.NONE);
    }

    @Test
    void findsStandbyOnItsOwnPortAndRestartsOrStopsItWhenHung(TestCluster cluster) throws Exception {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2);
        second.reconfigure("conninfo", first.server.conninfo());
        cluster.restartAgent(second);
        cluster.await(2, TestCluster::streams);
        assertThat(cluster.awaitEvent(2, EventKind.AGENT_TURNED_AWAY).details())
                .contains("port " + first.server.port() + " is a different server")
                .contains("listens on port " + second.server.port());
        second.reconfigure("conninfo", second.server.conninfo());
        cluster.restartAgent(second);
        cluster.await(2, TestCluster::streams);

        second.server.pause();
        cluster.await(2, beat -> beat.server().state() == ServerState.HUNG);
        cluster.serve(second, ServiceAction.RESTART);
        assertThat(awaitServiceDetails(cluster, 1)).contains("server restarted (it was unresponsive and was killed)");
        cluster.await(2, TestCluster::streams);

        Signal.STOP.sendTo(second.postmasterPid());
        cluster.await(2, beat -> beat.server().state() == ServerState.HUNG);
        cluster.decide(new Decision.Stop(cluster.id, cluster.version(), new Term(1), second.id));
        assertThat(awaitServiceDetails(cluster, 2))
                .contains("server stopped until an operator starts it")
                .contains("killed");
        assertThat(second.server.processes().all()).isEmpty();
        assertThat(cluster.events(2, EventKind.NODE_SERVICE)).hasSize(2);
    }

    /// The agent's role was locked before the failover, so the fix can reach the standby only through replication.
    @Test
    void repointsStandbyThatRejectsAgent(TestCluster cluster) throws Exception {
        TestNode first = cluster.primary(1);
        TestNode second = cluster.standby(2);
        TestNode third = cluster.standby(3);
        Operator.createRole(first);
        Operator.execute(first, "ALTER ROLE postgres NOLOGIN");
        await("the lock on the standby")
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> Operator.query(third, "SELECT rolcanlogin FROM pg_roles WHERE rolname = 'postgres'")
                        .equals("f"));
        Operator.terminateAgentSessions(third);
        cluster.awaitEvent(3, EventKind.AGENT_TURNED_AWAY);

        cluster.cascades.put(third.id, second.id);
        cluster.change(1, 1, new Phase.Steady());
        await("the new upstream in the configuration")
                .atMost(TIMEOUT)
                .until(() -> Operator.query(third, "SHOW primary_conninfo").contains("port=" + second.server.port()));
        Operator.execute(first, "ALTER ROLE postgres LOGIN");
        cluster.await(3, TestCluster::streams);
        cluster.awaitEvent(3, EventKind.SERVER_RESTORED);
    }

    @Test
    void pausesBetweenRejectedLoginsAndConnectsAfterTheRepair(TestCluster cluster) throws Exception {
        TestNode node = cluster.primary(1);
        Operator.createRole(node);
        Operator.execute(node, "CREATE ROLE locked SUPERUSER NOLOGIN");
        LocalSessions sessions = new LocalSessions(
                Conninfo.parse(node.server.conninfo()).with("user", "locked"),
                new ServerProcesses(new DataDirectory(node.server.dataDirectory())),
                new Sessions(Optional.empty()));

        // a new attempt would throw a new exception
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(catchThrowable(() -> sessions.connect(TIMEOUT)))
                        .hasMessageContaining("not permitted to log in")
                        .isSameAs(catchThrowable(() -> sessions.connect(TIMEOUT))));

        Operator.execute(node, "ALTER ROLE locked LOGIN");
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> sessions.connect(TIMEOUT).close());
    }

    private static String awaitServiceDetails(TestCluster cluster, int count) {
        await().atMost(TIMEOUT)
                .until(() -> cluster.events(2, EventKind.NODE_SERVICE).size() >= count);
        return cluster.events(2, EventKind.NODE_SERVICE).getLast().outcome().details();
    }

    /// Waits for exactly `count` rejection events and returns the details of the last one.
    private static String awaitRejectionDetails(TestCluster cluster, int count) {
        await().atMost(TIMEOUT)
                .until(() -> cluster.events(1, EventKind.AGENT_TURNED_AWAY).size() >= count);
        List<ClusterEvent> events = cluster.events(1, EventKind.AGENT_TURNED_AWAY);
        assertThat(events).hasSize(count);
        return events.getLast().outcome().details();
    }

    private static void awaitRestored(TestCluster cluster, int count) {
        await().atMost(TIMEOUT)
                .until(() -> cluster.events(1, EventKind.SERVER_RESTORED).size() == count);
    }
}
