package io.pgbaton.realcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.fleet.process.FreePort;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the commands of docs/getting-started/tutorial.md exactly as they are written.
@Tag("features")
class TutorialTest {

    private static final int MAX_LINES = 60;
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```bash\\n(.*?)^```$");

    private static List<String> blocks;
    private static int port;
    private static TutorialShell session;
    private static String printed;

    @BeforeAll
    static void runTutorial() throws IOException {
        blocks = BLOCK.matcher(Files.readString(Path.of("../..", "docs", "getting-started", "tutorial.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
        port = FreePort.nextFleetRange();
        session = TutorialShell.start(port);
        printed = session.execute(setup());
    }

    /// Returns the commands of all blocks except the last, which cleans up.
    private static String setup() {
        return String.join("", blocks.subList(0, blocks.size() - 1));
    }

    @AfterAll
    static void tearDown() throws IOException {
        if (session != null) {
            session.close();
        }
    }

    /// The last step removes what the others inspect.
    @Test
    void tutorialCreatesClusterAndCleansUp() throws IOException {
        tutorialIsShort();
        everyCommandSucceeds();
        createsPrimaryAndTwoStreamingStandbys();
        createsWitness();
        cleanupLeavesNoProcessOrPort();
    }

    private static void tutorialIsShort() {
        assertThat(blocks).as("the setup and the cleanup").hasSizeGreaterThan(1);
        assertThat(setup().lines().count()).isLessThanOrEqualTo(MAX_LINES);
    }

    private static void everyCommandSucceeds() throws IOException {
        assertThat(session.done()).as(printed).isTrue();
        assertThat(printed)
                .contains("node 1 is primary of orders", "node 2 is a standby of orders")
                .contains("node 3 is a standby of orders", "orders-2 is primary of orders, term 2");
    }

    private static void createsPrimaryAndTwoStreamingStandbys() {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(roles()).containsExactly("standby", "primary with 2", "standby"));
    }

    private static void createsWitness() throws IOException {
        JsonNode cluster;
        try (InputStream response = URI.create("http://127.0.0.1:" + (port + 2) + "/api/v1/clusters/orders")
                .toURL()
                .openStream()) {
            cluster = new ObjectMapper().readTree(response);
        }

        assertThat(cluster.get("primary").asInt()).isEqualTo(2);
        assertThat(StreamSupport.stream(cluster.get("nodes").spliterator(), false)
                        .map(node -> node.get("role").asText()))
                .containsExactly("STANDBY", "PRIMARY", "STANDBY", "WITNESS");
    }

    private static void cleanupLeavesNoProcessOrPort() throws IOException {
        String all = session.execute(blocks.getLast());

        assertThat(session.done()).as(all).isTrue();
        assertThat(session.processes()).isEmpty();
        assertThat(IntStream.range(port, port + 30).filter(one -> !FreePort.isFree(one)))
                .as("ports that are still in use")
                .isEmpty();
    }

    private static List<String> roles() throws SQLException, IOException {
        return List.of(role(1), role(2), role(3));
    }

    private static String role(int node) throws SQLException, IOException {
        String url = "jdbc:postgresql://127.0.0.1:" + (port + 10 + node) + "/postgres";
        try (var connection = DriverManager.getConnection(url, "pgbaton", session.password());
                var statement = connection.createStatement();
                var row =
                        statement.executeQuery("SELECT pg_is_in_recovery(), count(*) FILTER (WHERE state = 'streaming')"
                                + " FROM (SELECT 1) one LEFT JOIN pg_stat_replication ON true")) {
            row.next();
            return row.getBoolean(1) ? "standby" : "primary with " + row.getInt(2);
        }
    }
}
