package io.pgbaton.monitor.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.monitor.fixture.Views;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests a monitor that starts without its history database, and on the network without TLS and authentication.
@QuarkusTest
@QuarkusTestResource(SharedKafkaAndHistory.class)
@QuarkusTestResource(value = DegradedStartTest.Degraded.class, restrictToAnnotatedClass = true)
@Tag("monitor")
class DegradedStartTest extends MonitorApiTestBase {

    private static final String WARNING = "This service listens on 0.0.0.0 without TLS and authentication";

    public static final class Degraded implements QuarkusTestResourceLifecycleManager {

        @Override
        public Map<String, String> start() {
            SharedKafkaAndHistory.history().stop(StopMode.FAST);
            return Map.of("pgbaton.security.insecure", "true", "quarkus.http.host", "0.0.0.0");
        }

        /// Runs after the resource that starts the database.
        @Override
        public int order() {
            return 1;
        }

        @Override
        public void stop() {}
    }

    @Test
    void warnsOfInsecureListenerInWebUiAndResponseHeader() {
        assertThat(get("/").body()).contains("data-testid=\"warnings\"><li>" + WARNING);
        assertThat(get("/api/v1/clusters").headers().allValues("Pgbaton-Warning"))
                .singleElement()
                .asString()
                .startsWith(WARNING);
        assertThat(get("/q/health/ready").headers().firstValue("Pgbaton-Warning"))
                .isEmpty();
    }

    @Test
    void startsWithoutHistoryDatabaseAndCatchesUp() {
        publishSteadyCluster("early");
        publisher.publish(Views.event("early", "early-1", EventKind.FAILOVER_PROMOTE, "n2 was chosen", Instant.now()));
        awaitHealth("early", "OK");

        assertThat(get("/q/health/ready").statusCode()).isEqualTo(200);
        // The fleet summary is refreshed periodically.
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(get("/api/v1/fleet").body()).contains("\"cluster\":\"early\""));
        assertThat(get("/clusters/early").body()).contains("data-testid=\"node-early-2\"");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(get("/api/v1/events?cluster=early"))
                        .satisfies(response -> assertThat(response.body()).contains("early-1"))
                        .satisfies(response -> assertThat(
                                        response.headers().firstValue("Warning").orElse(""))
                                .contains("the history database is unavailable")));
        assertThat(get("/api/v1/history?cluster=early").statusCode()).isEqualTo(503);

        SharedKafkaAndHistory.history().start();

        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
            assertThat(queryHistory("SELECT count(*) FROM repmgr.events WHERE cluster = 'early'"))
                    .isEqualTo("1");
            assertThat(queryHistory("SELECT count(*) > 0 FROM repmgr.monitoring_history WHERE cluster = 'early'"))
                    .isEqualTo("t");
            assertThat(queryHistory("SELECT count(*) FROM repmgr.nodes WHERE cluster = 'early'"))
                    .isEqualTo("2");
        });
        assertThat(get("/api/v1/history?cluster=early&node=2&limit=1").body()).contains("\"replicationLag\":1000");
    }
}
