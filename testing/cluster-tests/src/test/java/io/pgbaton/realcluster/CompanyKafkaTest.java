package io.pgbaton.realcluster;

import static io.pgbaton.realcluster.Sandbox.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.client.AcknowledgedRow;
import io.pgbaton.fleet.client.WriteClient;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Fleet;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs every component on a [CompanyKafka]. The sandbox's own broker stays unused.
@Tag("versions")
class CompanyKafkaTest {

    /// A service that retries without waiting logs thousands of lines per second.
    private static final int MAX_LOG_LINES = 2_000;

    private final CompanyKafka kafka = new CompanyKafka();
    private Sandbox sandbox = Sandbox.with();

    @BeforeEach
    void start() throws Exception {
        kafka.start();
        List<String> options = new ArrayList<>(
                List.of("--clusters=1", "--standbys=2", "--agent=bus='" + kafka.bootstrapServers() + "'"));
        // Only a system property overrides the address in the services' files.
        Map<String, String> services =
                new HashMap<>(Map.of("JAVA_TOOL_OPTIONS", "-Dpgbaton.bus=" + kafka.bootstrapServers()));
        kafka.login().forEach((name, value) -> {
            options.add("--agent=kafka." + name + "='" + value + "'");
            services.put("PGBATON_KAFKA_" + name.replace('.', '_').toUpperCase(Locale.ROOT), value);
        });
        sandbox = Sandbox.with(options.toArray(String[]::new)).withEnvironment(services);
        sandbox.start();
    }

    @AfterEach
    void stop() throws Exception {
        try (kafka) {
            sandbox.close();
        }
    }

    @Test
    void clusterOutlastsItsTokensAndFailsOver() throws Exception {
        Fleet fleet = sandbox.fleet();
        ClusterPlan cluster = fleet.plan().clusters().getFirst();
        sandbox.awaitArmed();
        assertThat(sandbox.pgbaton("service", "status").errors()).contains("retention.ms is too short");

        try (WriteClient client = WriteClient.start(cluster, fleet.servers(), 50)) {
            awaitWrites(client, CompanyKafka.TOKEN_LIFETIME.multipliedBy(2));
            sandbox.succeeds("cluster show orders");

            kafka.identityProvider().signal(Signal.STOP);
            eventually(() -> assertThat(
                            sandbox.pgbaton("cluster", "show", "orders").status())
                    .isNotZero());
            fleet.host(cluster.firstPrimary()).kill(FaultTarget.AGENT);
            awaitWrites(client, CompanyKafka.TOKEN_LIFETIME);
            kafka.identityProvider().signal(Signal.CONT);
            eventually(() -> sandbox.succeeds("cluster show orders"));
            eventually(() -> sandbox.succeeds("cluster what-if orders"));
            // The tokens expire at different times. If the primary's is the first, it continues in a new term.
            assertThat(fleet.servers().requirePrimary(cluster)).isEqualTo(cluster.firstPrimary());
            assertThat(fleet.folder().postgresLog(cluster.firstPrimary()))
                    .content()
                    .containsOnlyOnce("database system is ready to accept connections")
                    .doesNotContain("shutdown request");
            for (ServiceInstance service : fleet.plan().instances()) {
                assertThat(Files.readAllLines(fleet.folder().log(service)).size())
                        .as("lines in the log of %s", service)
                        .isLessThan(MAX_LOG_LINES);
            }

            fleet.host(cluster.firstPrimary()).kill(FaultTarget.HOST);
            eventually(() -> assertThat(
                            client.log().stream().map(AcknowledgedRow::node).distinct())
                    .hasSize(2));
        }
        eventually(() -> assertThat(sandbox.succeeds("cluster event orders")).contains("failover_promote"));
        eventually(() -> assertThat(sandbox.run("inbox").output()).contains("failover_promote"));
        assertThat(fleet.folder().agentLog(cluster.firstPrimary())).content().doesNotContain(CompanyKafka.SECRET);
    }

    /// Returns when a write has succeeded after `time`.
    private static void awaitWrites(WriteClient client, Duration time) {
        await().pollDelay(time).atMost(time.plusMinutes(1)).until(() -> true);
        int before = client.log().size();
        eventually(() -> assertThat(client.log()).hasSizeGreaterThan(before));
    }
}
