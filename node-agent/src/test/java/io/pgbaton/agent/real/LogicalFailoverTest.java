package io.pgbaton.agent.real;

import static io.pgbaton.agent.real.PublishingCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A subscriber receives every row exactly once while the primary changes under load.
@RealKafka
@Tag("agent")
class LogicalFailoverTest {

    private static final String SYNCHRONIZED = "SHOW synchronized_standby_slots";
    private static final String SYNC_WORKER = " FROM pg_stat_activity WHERE backend_type = 'slotsync worker'";

    @ParameterizedTest
    @ValueSource(ints = {16, 17, 18})
    @Tag("agent-long")
    void subscriberSurvivesFiveFailoversAndFiveSwitchovers(int major, KafkaBroker broker) throws Exception {
        try (PublishingCluster nodes = new PublishingCluster(broker, major)) {
            nodes.start();
            for (int round = 0; round < 5; round++) {
                nodes.awaitSlotOnCandidate();
                nodes.switchOver();
                nodes.awaitSlotOnCandidate();
                if (round % 2 == 0) {
                    nodes.killHost();
                } else {
                    nodes.crashPostmaster();
                }
            }
            nodes.subscriber.assertHasExactlyRowsOfPrimary();
        }
    }

    @Test
    void agentCopiesSlotOnPostgres16(KafkaBroker broker) throws Exception {
        try (PublishingCluster nodes = new PublishingCluster(broker, 16)) {
            nodes.start();
            nodes.awaitSlotOnCandidate();
            nodes.switchOver();
            nodes.restartInPlace();
            nodes.awaitSlotOnCandidate();
            nodes.crashPostmaster();
            nodes.subscriber.assertHasExactlyRowsOfPrimary();

            assertThat(nodes.cluster.publishedText()).doesNotContain("logical_subscriber_ahead");
            nodes.subscriber.server.execute("DROP SUBSCRIPTION " + Subscriber.SLOT);
            for (int number = 1; number <= 3; number++) {
                nodes.node(number).awaitValue("SELECT count(*) FROM pg_replication_slots WHERE plugin <> ''", "0");
            }
        }
    }

    @Test
    void reportsSubscriberThatIsAheadOfNewPrimary(KafkaBroker broker) throws Exception {
        try (PublishingCluster nodes = new PublishingCluster(broker, 16)) {
            nodes.start();
            nodes.awaitSlotOnCandidate();
            for (String standby : List.of("n2", "n3")) {
                Signal.STOP.sendTo(Long.parseLong(nodes.primary()
                        .server
                        .query("SELECT pid FROM pg_stat_replication WHERE application_name = '" + standby + "'")));
            }
            nodes.subscriber.awaitNewRows();
            nodes.primary().killHost();
            nodes.freezeStandbys();
            nodes.cluster.promote(2, null);
            nodes.cluster.awaitEvent(2, EventKind.LOGICAL_SUBSCRIBER_AHEAD, "slot orders resumed at");
        }
    }

    /// The checks share one cluster, which runs with `allow_alter_system = off`.
    @Test
    @Tag("features")
    void postgres18SynchronizesSlot(KafkaBroker broker) throws Exception {
        try (PublishingCluster nodes = new PublishingCluster(broker, 18)) {
            nodes.start();
            awaitSettings(nodes.node(1), "repmgr_slot_2, repmgr_slot_3", nodes.node(3));
            nodes.awaitSlotOnCandidate();

            switchOverWithStalledSubscriber(nodes);
            nodes.restartInPlace();
            awaitSettings(nodes.node(2), "repmgr_slot_1, repmgr_slot_3", nodes.node(1));
            // The former primary's own slot is replaced by a synchronized copy.
            nodes.awaitCopyOn(nodes.node(1));
            nodes.awaitSlotOnCandidate();

            failOverFromFrozenHost(nodes);
            nodes.subscriber.assertHasExactlyRowsOfPrimary();

            refuseElectionWithoutPrivilege(nodes);
        }
    }

    /// The primary has the timeouts of `postgresql.conf`, which also apply to subscriptions.
    private static void awaitSettings(TestNode primary, String synchronizedSlots, TestNode standby) {
        String timeouts = "SELECT current_setting('wal_receiver_timeout') || ' '"
                + " || current_setting('wal_retrieve_retry_interval')";
        primary.awaitValue(timeouts, "1min 200ms");
        standby.awaitValue(timeouts, "3s 250ms");
        primary.awaitValue(SYNCHRONIZED, synchronizedSlots);
        standby.awaitValue(SYNCHRONIZED, "");
    }

    /// A WAL sender that waits for its client prevents the shutdown checkpoint, until the agent gives up and kills
    /// the server.
    private static void switchOverWithStalledSubscriber(PublishingCluster nodes) throws SQLException, IOException {
        TestNode old = nodes.primary();
        Path log = old.stateDirectory().resolve("postgresql.log");
        long worker = Long.parseLong(nodes.subscriber.server.query("SELECT pid FROM pg_stat_subscription"));
        Signal.STOP.sendTo(worker);
        nodes.subscriber.insertLargeRows();
        old.awaitValue("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'WalSenderWriteData'", "1");
        int logged = Files.readString(log).length();

        nodes.switchOver();

        Signal.CONT.sendTo(worker);
        assertThat(Files.readString(log).substring(logged).lines().filter(line -> line.contains("checkpoint")))
                .anyMatch(line -> line.contains("checkpoint starting: shutdown"));
    }

    private static void failOverFromFrozenHost(PublishingCluster nodes) throws IOException {
        TestNode old = nodes.primary();
        TestNode next = nodes.candidate();
        old.killAgent();
        old.server.pause();
        next.awaitValue("SELECT wait_event ILIKE 'libpqwalreceiver%'" + SYNC_WORKER, "t");

        nodes.freezeStandbys();
        // Some minor versions wait for this worker indefinitely during a promotion.
        next.awaitValue("SELECT count(*)" + SYNC_WORKER, "0");
        nodes.cluster.promote(next.id.value(), null);
        nodes.subscriber.writeTo(next);
        old.server.killAll();

        // The subscriber waits for the lost node until the view marks it as not electable.
        next.awaitValue(SYNCHRONIZED, "repmgr_slot_1, repmgr_slot_2");
        nodes.cluster.unelectable.add(old.id);
        nodes.publishView();
        next.awaitValue(SYNCHRONIZED, "repmgr_slot_1");
        // This server refuses ALTER SYSTEM.
        Files.writeString(
                next.server.dataDirectory().resolve("postgresql.auto.conf"),
                "synchronized_standby_slots = ''\n",
                StandardOpenOption.APPEND);
        next.server.execute("SELECT pg_reload_conf()");
        nodes.cluster.awaitEvent(next.id.value(), EventKind.SETTING_OVERRULED, "synchronized_standby_slots");
        next.awaitValue(SYNCHRONIZED, "repmgr_slot_1");
        nodes.subscriber.awaitNewRows();
    }

    private static void refuseElectionWithoutPrivilege(PublishingCluster nodes) {
        TestNode standby = nodes.candidate();
        String blocker = "the agent's role lacks the EXECUTE privilege on pg_promote";
        // A check that coincides with the failover reports no readiness.
        await("a readiness report without a blocker")
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(nodes.readiness(standby))
                        .hasValueSatisfying(
                                ready -> assertThat(ready.promotionBlocker()).isNull()));

        nodes.primary().server.execute("REVOKE EXECUTE ON FUNCTION pg_promote FROM agent");
        await("the blocker")
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(nodes.readiness(standby).map(Readiness::promotionBlocker))
                        .contains(blocker));
        nodes.primary().killHost();

        assertThat(nodes.cluster.freeze(true, 1))
                .extracting(answer -> List.of(answer.node(), String.valueOf(answer.refused())))
                .containsExactly(List.of(standby.id, blocker));
    }
}
