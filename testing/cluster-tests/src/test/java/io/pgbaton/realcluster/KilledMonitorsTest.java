package io.pgbaton.realcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.Installation;
import io.pgbaton.fleet.simulated.MonitorProcess;
import io.pgbaton.fleet.simulated.SimulatedFleet;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Two monitors share a history database and are killed repeatedly. Every sample in Kafka must be stored exactly
/// once.
@RealPostgres
@Tag("monitor")
class KilledMonitorsTest {

    private static final int CLUSTERS = 200;
    private static final int KILLS = 20;
    private static final int MAX_UPTIME_MILLIS = 12_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @Test
    void storesEachSampleExactlyOnce(PostgresServer history) {
        Installation installation = Installation.find();

        Random random = new Random(1);
        try (KafkaBroker broker = KafkaBroker.startIn(TestDirectories.temporary("killed-monitors"))) {
            KafkaTopics.createAll(broker, 12);
            try (MonitorProcess one = monitor(installation, broker, history);
                    MonitorProcess other = monitor(installation, broker, history)) {
                one.awaitReady();
                SimulatedFleet fleet = new SimulatedFleet(broker.bootstrapServers(), CLUSTERS);
                fleet.start();
                for (int kill = 0; kill < KILLS; kill++) {
                    // sleep for a random time; there is no condition to wait for
                    Deadline.in(Duration.ofMillis(random.nextInt(MAX_UPTIME_MILLIS)))
                            .await(() -> false);
                    MonitorProcess victim = List.of(one, other).get(random.nextInt(2));
                    victim.kill();
                    victim.start();
                }
                fleet.close();

                assertThat(fleet.failed()).isZero();
                String all = Long.toString(fleet.standbyHeartbeats());
                await().atMost(TIMEOUT)
                        .untilAsserted(() -> assertThat(history.query("SELECT count(*) FROM repmgr.samples"))
                                .isEqualTo(all));
                assertThat(history.query("SELECT count(*) FROM (SELECT DISTINCT cluster, standby_node_id,"
                                + " last_wal_standby_location FROM repmgr.samples) AS once"))
                        .isEqualTo(all);
            }
        }
    }

    private static MonitorProcess monitor(Installation installation, KafkaBroker broker, PostgresServer history) {
        return new MonitorProcess(installation, broker.bootstrapServers(), history, "-XX:TieredStopAtLevel=1");
    }
}
