package io.pgbaton.agent.pooler;

import static io.pgbaton.agent.pooler.TestPgBouncer.SESSION;
import static io.pgbaton.agent.pooler.TestPgBouncer.TRANSACTION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.fleet.client.PgBouncer;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.fleet.process.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Controls a real PgBouncer in front of two independent servers. The test writes the views and runs the control
/// loop itself. A frozen server stands for a lost host: its connections stay open and get no response.
@Tag("agent")
class PgBouncerControlTest {

    private static final ClusterId CLUSTER = new ClusterId("orders");
    private static final NodeId N1 = new NodeId(1);
    private static final NodeId N2 = new NodeId(2);
    private static final RequestId REQUEST = new RequestId("r1");
    private static final PostgresServer FIRST = PostgresServer.running();
    private static final PostgresServer SECOND = PostgresServer.running();

    private final DecisionLogState decisions = new DecisionLogState(DecisionLog.unread(CLUSTER, N2));
    private TestPgBouncer pgBouncer;
    private PgBouncerControl control;

    @BeforeAll
    static void requirePgBouncer() {
        assumeTrue(PgBouncer.program().isPresent(), "PgBouncer is not installed");
    }

    @AfterAll
    static void stopServers() {
        FIRST.close();
        SECOND.close();
    }

    @BeforeEach
    void startPgBouncer() throws IOException {
        pgBouncer = new TestPgBouncer(FIRST);
        control = newControl();
        decisions.caughtUp("boot");
        view(N1, new Phase.Steady());
        control.reconcile();
        assertThat(control.problem()).isEmpty();
    }

    @AfterEach
    void stopPgBouncer() {
        pgBouncer.close();
        FIRST.resume();
        if (!FIRST.isRunning()) {
            FIRST.start();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"running", "running with an open session", "restarted", "restarted after RELOAD"})
    @Tag("features")
    void replacesDeadConnectionsAfterFailover(String agent) throws Exception {
        List<Future<Integer>> stuck = fillPoolsAndFreezeFirst();

        if (agent.endsWith("open session")) {
            view(N1, new Phase.Freezing(new Term(2), Reason.PRIMARY_SILENT, false, null));
            control.reconcile();
        }
        failOver(N2);
        if (agent.endsWith("RELOAD")) {
            Files.writeString(pgBouncer.databases, TestPgBouncer.entries(SECOND));
            pgBouncer.admin("RELOAD");
        }
        if (agent.startsWith("restarted")) {
            control = newControl();
        }
        control.reconcile();

        assertThat(control.problem()).isEmpty();
        assertDisconnected(stuck);
        assertRoutedTo(SECOND);
        assertThat(Files.readString(pgBouncer.databases)).isEqualTo(TestPgBouncer.entries(SECOND));
        assertThat(Files.readString(pgBouncer.commandLines)).doesNotContain(TestPgBouncer.PASSWORD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"promoted", "agent restarted", "former primary chosen instead"})
    void resetsPoolsDuringPromotionAndAdmitsClientsAfterIt(String outcome) throws Exception {
        List<Future<Integer>> stuck = fillPoolsAndFreezeFirst();
        view(N2, new Phase.Promoting(N1, Reason.PRIMARY_SILENT, null));
        control.reconcile();
        if (outcome.equals("agent restarted")) {
            control = newControl();
        }
        control.reconcile();

        assertDisconnected(stuck);
        assertThat(canQuery(SESSION)).isFalse();
        assertThat(canQuery(TRANSACTION)).isFalse();

        boolean failed = outcome.endsWith("instead");
        if (failed) {
            view(N1, new Phase.Promoting(N2, Reason.PROMOTION_TIMED_OUT, null));
            control.reconcile();
        }
        view(failed ? N1 : N2, new Phase.Steady());
        control.reconcile();

        assertRoutedTo(failed ? FIRST : SECOND);
    }

    @Test
    void logsInOnceForWholeFailover() throws Exception {
        int before = Files.readAllLines(pgBouncer.commandLines).size();
        view(N1, new Phase.Freezing(new Term(4), Reason.PRIMARY_SILENT, false, null));
        control.reconcile();
        view(N2, new Phase.Promoting(N1, Reason.PRIMARY_SILENT, null));
        control.reconcile();
        view(N2, new Phase.Steady());
        control.reconcile();

        assertThat(Files.readAllLines(pgBouncer.commandLines)).hasSize(before + 1);
        assertRoutedTo(SECOND);
    }

    @Test
    void logsInAgainWhenSessionIsLostDuringPromotion() throws Exception {
        view(N2, new Phase.Promoting(N1, Reason.PRIMARY_SILENT, null));
        control.reconcile();
        assertThat(ProcessHandle.current()
                        .descendants()
                        .filter(child -> child.info().command().orElse("").endsWith("/psql"))
                        .filter(ProcessHandle::destroyForcibly)
                        .count())
                .isPositive();

        view(N2, new Phase.Steady());
        control.reconcile();

        assertRoutedTo(SECOND);
    }

    /// PgBouncer rejects clients for `server_login_retry` (15 s) after a failed connection attempt.
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void endsLoginDelayAfterCrash(int next) throws Exception {
        assertRoutedTo(FIRST);
        FIRST.stop(StopMode.FAST);
        await(() -> pgBouncer.database(TRANSACTION).connections() == 0);
        Future<Integer> waiting = inBackground(() -> portThrough(TRANSACTION));
        await(() ->
                Files.readString(pgBouncer.directory.resolve("pgbouncer.log")).contains("connect failed"));
        FIRST.start();

        failOver(new NodeId(next));
        control.reconcile();

        assertRoutedTo(next == 1 ? FIRST : SECOND);
        await(waiting::isDone);
    }

    /// A `KILL` that overlaps with a login can crash PgBouncer.
    @Test
    void survivesResetsWhileClientsLogIn() throws Exception {
        AtomicBoolean stop = new AtomicBoolean();
        List<Future<Boolean>> clients = new ArrayList<>();
        for (int client = 0; client < 8; client++) {
            clients.add(inBackground(() -> {
                while (!stop.get()) {
                    canQuery(TRANSACTION);
                }
                return true;
            }));
        }
        try {
            for (int round = 0; round < 5; round++) {
                failOver(round % 2 == 0 ? N2 : N1);
                control.reconcile();
                assertRoutedTo(round % 2 == 0 ? SECOND : FIRST);
            }
        } finally {
            stop.set(true);
        }
        await(() -> clients.stream().allMatch(Future::isDone));
    }

    @Test
    void keepsClientsOnReaffirmationAndAgentRestart() throws Exception {
        try (Connection client = pgBouncer.connect(SESSION)) {
            assertThat(portOf(client)).isEqualTo(FIRST.port());
            pgBouncer.admin("RECONNECT");

            view(N1, new Phase.Freezing(new Term(4), Reason.PRIMARY_SILENT, false, null));
            control.reconcile();
            view(N1, new Phase.Promoting(N1, Reason.PRIMARY_CAME_BACK, null));
            view(N1, new Phase.Steady());
            control.reconcile();
            newControl().reconcile();

            assertThat(portOf(client)).isEqualTo(FIRST.port());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"switchover", "switchover with agent restart", "restart in place"})
    @Tag("features")
    void waitsForTransactionsButNotForSessions(String kind) throws Exception {
        NodeId target = kind.startsWith("switchover") ? N2 : N1;
        Phase.Switchover switchover = new Phase.Switchover(REQUEST, target);
        try (Connection idle = pgBouncer.connect(SESSION);
                Connection busy = pgBouncer.connect(TRANSACTION)) {
            portOf(idle);
            busy.setAutoCommit(false);
            portOf(busy);

            view(N1, new Phase.Stopping(switchover));
            reconcileUntil(() -> control.problem().orElse("").equals("database shop-tx has open transactions"));
            assertThat(control.described().held()).isNull();
            busy.commit();
            reconcileUntil(() -> REQUEST.equals(control.described().held()));
            List<Future<Integer>> waiting =
                    List.of(inBackground(() -> portOf(busy)), inBackground(() -> portThrough(SESSION)));
            await(() -> pgBouncer.database(SESSION).hasWaitingClients());
            FIRST.stop(StopMode.FAST);
            await(() -> pgBouncer.database(SESSION).connections() == 0);
            FIRST.start();
            view(target, new Phase.Promoting(N1, Reason.SWITCHOVER_REQUESTED, switchover));
            control.reconcile();
            assertThat(waiting).noneMatch(Future::isDone);
            view(target, new Phase.Steady());
            if (kind.endsWith("agent restart")) {
                control = newControl();
            }
            control.reconcile();

            for (Future<Integer> client : waiting) {
                assertThat(client.get()).isEqualTo((target.equals(N1) ? FIRST : SECOND).port());
            }
            assertThatThrownBy(() -> portOf(idle)).isInstanceOf(SQLException.class);
            assertThat(control.described().held()).isNull();
        }
    }

    /// The first client of a pool starts a connection attempt, which the pause aborts.
    @Test
    void servesClientThatLoggedInDuringPauseWithoutLoginDelay() throws Exception {
        Files.writeString(
                pgBouncer.configuration, Files.readString(pgBouncer.configuration) + "server_login_retry = 3600\n");
        pause();
        Future<Integer> client = inBackground(() -> portThrough(SESSION));
        await(() -> pgBouncer.database(SESSION).hasWaitingClients());

        view(N2, new Phase.Steady());
        control.reconcile();

        assertThat(client.get()).isEqualTo(SECOND.port());
        assertThat(pgBouncer.setting("server_login_retry")).isEqualTo("3600");
    }

    @Test
    void resumesAndRetriesWhenReloadHasNoEffect() throws Exception {
        String valid = Files.readString(pgBouncer.configuration);
        Files.writeString(pgBouncer.configuration, "not a setting\n" + valid);

        switchOver();

        assertThat(control.problem().orElseThrow()).startsWith("RELOAD did not point shop, shop-tx to 127.0.0.1:");
        try (Connection client = pgBouncer.connect(SESSION)) {
            assertThat(portOf(client)).isEqualTo(FIRST.port());
            control.reconcile();
            assertThat(portOf(client)).isEqualTo(FIRST.port());
        }
        Files.writeString(pgBouncer.configuration, valid);
        control.reconcile();
        assertRoutedTo(SECOND);
    }

    /// PgBouncer 1.25 and later return an error for this `RELOAD`.
    @Test
    void acceptsReloadThatFailsAfterLoadingTheDatabases() throws Exception {
        Files.writeString(pgBouncer.configuration, Files.readString(pgBouncer.configuration) + "no_such_setting = 1\n");

        switchOver();

        assertRoutedTo(SECOND);
    }

    @Test
    void resumesAndRetriesWhenFileCannotBeWritten() throws Exception {
        // Permissions would not stop root.
        Path obstacle = Files.createDirectory(pgBouncer.directory.resolve("databases.ini.new"));

        switchOver();

        assertThat(control.problem().orElseThrow()).startsWith("cannot update " + pgBouncer.databases);
        assertThat(portThrough(TRANSACTION)).isEqualTo(FIRST.port());
        Files.delete(obstacle);
        control.reconcile();
        assertRoutedTo(SECOND);
    }

    @Test
    void resumesClientsOfRemovedCluster() throws Exception {
        pause();

        publish(new ClusterView.Reign(new Term(3), null, null, null), new Phase.Unregistered(), List.of());
        control.reconcile();

        assertRoutedTo(FIRST);
    }

    @Test
    void resumesClientsWhenConsoleRespondsAgain() throws Exception {
        pause();
        pgBouncer.send(Signal.STOP);
        view(N1, new Phase.Steady());
        control.reconcile();
        assertThat(control.problem().orElseThrow())
                .startsWith("cannot query the admin console: ")
                .doesNotContain(TestPgBouncer.PASSWORD);

        pgBouncer.send(Signal.CONT);
        control.reconcile();

        assertRoutedTo(FIRST);
    }

    @Test
    void enablesOnlyDatabasesThatAResetDisabled() throws Exception {
        pgBouncer.admin("DISABLE shop", "DISABLE \"shop-tx\"", "KILL \"shop-tx\"");
        Files.writeString(pgBouncer.directory.resolve("pgbouncer"), "1\nshop-tx\n");

        failOver(N2);
        newControl().reconcile();

        assertThat(portThrough(TRANSACTION)).isEqualTo(SECOND.port());
        assertThat(pgBouncer.database(SESSION).disabled()).isTrue();
    }

    private List<Future<Integer>> fillPoolsAndFreezeFirst() throws Exception {
        List<Future<Integer>> stuck = new ArrayList<>();
        for (String database : List.of(SESSION, SESSION, TRANSACTION, TRANSACTION)) {
            stuck.add(inBackground(() -> {
                try (Connection client = pgBouncer.connect(database)) {
                    return query(client, "SELECT 0 FROM pg_sleep(600)");
                }
            }));
        }
        await(() -> FIRST.query("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'")
                .equals("4"));
        FIRST.pause();
        return stuck;
    }

    private void assertDisconnected(List<Future<Integer>> stuck) {
        await(() -> stuck.stream().allMatch(client -> client.state() == Future.State.FAILED));
        FIRST.resume();
        FIRST.execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'");
    }

    private void assertRoutedTo(PostgresServer server) throws SQLException {
        assertThat(control.problem()).isEmpty();
        assertThat(portThrough(SESSION)).isEqualTo(server.port());
        assertThat(portThrough(TRANSACTION)).isEqualTo(server.port());
    }

    private void failOver(NodeId next) {
        NodeId former = decisions.log().view().primary().orElseThrow();
        view(next, new Phase.Promoting(former, Reason.PRIMARY_SILENT, null));
        view(next, new Phase.Steady());
    }

    private void pause() {
        view(N1, new Phase.Stopping(new Phase.Switchover(REQUEST, N2)));
        reconcileUntil(() -> REQUEST.equals(control.described().held()));
    }

    private void switchOver() {
        pause();
        view(N2, new Phase.Promoting(N1, Reason.SWITCHOVER_REQUESTED, new Phase.Switchover(REQUEST, N2)));
        view(N2, new Phase.Steady());
        control.reconcile();
    }

    private PgBouncerControl newControl() {
        return new PgBouncerControl(pgBouncer.pooler(), pgBouncer.programs(), pgBouncer.directory, decisions, () -> {});
    }

    private void reconcileUntil(Callable<Boolean> condition) {
        await(() -> {
            control.reconcile();
            return condition.call();
        });
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().pollInSameThread().atMost(Duration.ofSeconds(60)).until(condition);
    }

    private static <T> Future<T> inBackground(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().start(task);
        return task;
    }

    private boolean canQuery(String database) {
        try {
            return portThrough(database) > 0;
        } catch (SQLException e) {
            return false;
        }
    }

    private int portThrough(String database) throws SQLException {
        try (Connection client = pgBouncer.connect(database)) {
            return portOf(client);
        }
    }

    private static int portOf(Connection client) throws SQLException {
        return query(client, "SELECT inet_server_port()");
    }

    private static int query(Connection client, String sql) throws SQLException {
        try (Statement statement = client.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            return row.next() ? row.getInt(1) : 0;
        }
    }

    private void view(NodeId primary, Phase phase) {
        publish(
                new ClusterView.Reign(new Term(3), primary, null, null),
                phase,
                List.of(member(N1, FIRST), member(N2, SECOND)));
    }

    private void publish(ClusterView.Reign reign, Phase phase, List<ClusterView.Member> members) {
        long version = decisions.log().view().version();
        ClusterView view = new ClusterView(CLUSTER, version + 1, reign, phase, members);
        decisions.read(new Decision.ViewChanged(view, version, Reason.NODE_CHANGED, "by the test"));
        control.viewChanged();
    }

    private static ClusterView.Member member(NodeId node, PostgresServer server) {
        NodeProfile profile = new NodeProfile(
                "n" + node.value(),
                NodeProfile.Kind.SERVER,
                new NodeProfile.Election(100, "default", true),
                new NodeProfile.Address("host=127.0.0.1 port=" + server.port(), "http://127.0.0.1:8743"),
                new NodeProfile.Software("1", 150_000, null),
                null);
        return new ClusterView.Member(node, profile, true, null);
    }
}
