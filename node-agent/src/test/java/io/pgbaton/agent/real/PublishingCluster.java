package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.fleet.process.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Three nodes with a [Subscriber]. The agents and standbys log in with passwords and without superuser rights, and
/// `ALTER SYSTEM` is disabled on PostgreSQL 18. The primary role moves from each node to the next.
final class PublishingCluster implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final String ROLES = """
            CREATE ROLE streamer LOGIN REPLICATION PASSWORD 'stream';
            CREATE ROLE agent LOGIN REPLICATION PASSWORD 'manage' IN ROLE pg_monitor, pg_checkpoint, pg_signal_backend;
            GRANT EXECUTE ON FUNCTION pg_promote(boolean, integer), pg_reload_conf(),
                pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean), pg_read_binary_file(text),
                pg_read_binary_file(text, bigint, bigint, boolean) TO agent
            """;

    /// PostgreSQL synchronizes slots as the replication user, in the database of the agent's `conninfo`. On 16, the
    /// agent copies a slot in the slot's database.
    private static final String HBA = """
            host all postgres 127.0.0.1/32 trust
            host replication,postgres streamer 127.0.0.1/32 scram-sha-256
            host postgres,shop agent 127.0.0.1/32 scram-sha-256
            """;

    private static final String PASSWORDS = """
            *:*:replication:streamer:stream
            *:*:postgres:streamer:stream
            *:*:postgres:agent:manage
            *:*:shop:agent:manage
            """;

    final TestCluster cluster;
    final Subscriber subscriber;
    private final int major;
    private final List<TestNode> nodes = new ArrayList<>();

    PublishingCluster(KafkaBroker broker, int major) {
        PostgresBinaries binaries = PostgresBinaries.assumeVersion(major);
        this.major = major;
        this.cluster = new TestCluster(broker, binaries);
        for (int number = 1; number <= 3; number++) {
            nodes.add(cluster.node(
                    number,
                    "conninfo = '@conninfo user=agent'",
                    "replication_user = streamer",
                    "use_replication_slots = true",
                    "failover_slots = '" + (major == 16 ? "ord*" : "") + "'"));
        }
        this.subscriber = new Subscriber(binaries, nodes.getFirst());
    }

    void start() throws IOException, SQLException {
        for (TestNode node : nodes) {
            node.usePasswords(PASSWORDS);
        }
        TestNode first = node(1);
        first.server.initdb(
                "max_connections = 100",
                "wal_level = logical",
                "hot_standby_feedback = on",
                major >= 17 ? "sync_replication_slots = on" : "",
                major >= 18 ? "allow_alter_system = off" : "");
        Files.writeString(first.server.dataDirectory().resolve("pg_hba.conf"), HBA);
        first.server.start();
        first.server.execute(ROLES);
        first.server.stop(StopMode.FAST);
        cluster.firstPrimary(first);
        subscriber.subscribe(nodes);
        cluster.join(node(2));
        cluster.join(node(3));
    }

    TestNode node(int number) {
        return nodes.get(number - 1);
    }

    TestNode primary() {
        return node(cluster.view().primary().orElseThrow().value());
    }

    TestNode candidate() {
        return node(primary().id.value() % nodes.size() + 1);
    }

    Optional<Readiness> readiness(TestNode node) {
        return cluster.described(node.id.value()).map(NodeDescribed::readiness);
    }

    /// Waits until the candidate's agent reports a usable copy. The server must have it too, because a report can
    /// be older than a rewind.
    void awaitSlotOnCandidate() {
        subscriber.awaitNewRows();
        TestNode node = candidate();
        awaitCopyOn(node);
        await("the report of the slot")
                .atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(readiness(node).map(Readiness::vitals).map(ServerVitals::logicalSlots))
                                .contains(List.of(new ServerVitals.LogicalSlot(Subscriber.SLOT, true))));
    }

    void awaitCopyOn(TestNode node) {
        node.awaitValue(
                "SELECT string_agg(slot_name, ',') FROM pg_replication_slots WHERE slot_type = 'logical'"
                        + " AND NOT temporary AND NOT conflicting" + (major >= 17 ? " AND synced" : ""),
                Subscriber.SLOT);
    }

    void switchOver() {
        TestNode old = primary();
        cluster.stopForSwitchover(candidate().id.value());
        replace(old, true);
    }

    /// The server starts in recovery and is promoted again.
    void restartInPlace() {
        int number = primary().id.value();
        cluster.stopForSwitchover(number);
        cluster.freeze(true, nodes.size());
        cluster.promote(number, null);
        awaitStandbys();
    }

    void crashPostmaster() {
        TestNode old = primary();
        cluster.crashPostmaster(old);
        replace(old, true);
    }

    void killHost() {
        TestNode old = primary();
        if (major == 16) {
            holdSubscriberBehindCandidate();
        }
        old.killHost();
        replace(old, false);
    }

    /// PostgreSQL 16 can send a change to a subscriber before any standby has it, and a lost host takes the only
    /// other copy with it. No failover can repair that. The load continues meanwhile.
    private void holdSubscriberBehindCandidate() {
        String sender = primary()
                .server
                .query("SELECT active_pid FROM pg_replication_slots WHERE slot_name = '" + Subscriber.SLOT + "'");
        Signal.STOP.sendTo(Long.parseLong(sender));
        String flushed = primary().server.query("SELECT pg_current_wal_flush_lsn()");
        candidate().awaitValue("SELECT pg_last_wal_receive_lsn() >= '" + flushed + "'", "t");
    }

    private void replace(TestNode old, boolean agentSurvived) {
        TestNode next = candidate();
        freezeStandbys();
        cluster.unelectable.add(old.id);
        cluster.promote(next.id.value(), agentSurvived ? old : null);
        subscriber.writeTo(next);
        if (!agentSurvived) {
            old.startAgent();
        }
        awaitStandbys();
        cluster.unelectable.remove(old.id);
        publishView();
    }

    /// Opens an election and returns the promises, once every standby has made one.
    List<FreezeAnswer> freezeStandbys() {
        Term term = cluster.openElection(true);
        await("the promises")
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(cluster.promises(term))
                        .extracting(FreezeAnswer::node)
                        .containsAll(standbys().stream().map(node -> node.id).toList()));
        return cluster.promises(term);
    }

    void publishView() {
        cluster.change(cluster.view().term().value(), primary().id.value(), new Phase.Steady());
    }

    private void awaitStandbys() {
        standbys().forEach(node -> cluster.awaitFollowing(node.id.value()));
    }

    private List<TestNode> standbys() {
        return nodes.stream().filter(node -> !cluster.view().isPrimary(node.id)).toList();
    }

    @Override
    public void close() {
        subscriber.close();
        cluster.close();
    }
}
