package io.pgbaton.agent.pooler;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PgBouncerStatusTest {

    @Test
    void rejectsIncompleteOutput() {
        assertThat(PgBouncerStatus.parse(List.of(row("name|host|port"), row("database|user|cl_active"))))
                .isEmpty();
    }

    /// Newer PgBouncer versions insert columns, and a client can put a line break in its application name.
    @Test
    void countsConnectionsInRandomOutput() {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            boolean newer = random.nextBoolean();
            List<String> lines = new ArrayList<>(List.of(
                    "ERROR:  database app is not paused",
                    "ERROR:  RELOAD failed",
                    row("name|host|port|" + (newer ? "server_lifetime|" : "") + "paused|disabled"),
                    row("app|db1|5432|" + (newer ? "0|" : "") + "1|0"),
                    "(1 row)",
                    row("database|user|cl_active|cl_waiting|pool_mode"),
                    row("app|web|0|0|transaction"),
                    row("app|batch|0|3|session"),
                    row("type|user|database|" + (newer ? "replication|" : "") + "state|close_needed|application")));
            int connections = 0;
            int transactions = 0;
            int obsolete = 0;
            for (int count = random.nextInt(20); count > 0; count--) {
                String user = random.nextBoolean() ? "web" : "batch";
                String database = random.nextBoolean() ? "app" : "other";
                String replication = newer ? random.nextBoolean() ? "none|" : "logical|" : "";
                String state = List.of("active", "idle", "new").get(random.nextInt(3));
                int closeNeeded = random.nextInt(2);
                lines.add(row("S|" + user + "|" + database + "|" + replication + state + "|" + closeNeeded + "|x"));
                lines.add(List.of("rest", row("name|host|port"), row("|")).get(random.nextInt(3)));
                if (database.equals("app") && !state.equals("new")) {
                    connections++;
                    obsolete += closeNeeded;
                    if (state.equals("active") && user.equals("web") && !replication.equals("logical|")) {
                        transactions++;
                    }
                }
            }

            PgBouncerStatus status = PgBouncerStatus.parse(lines).orElseThrow();

            assertThat(status.errors()).containsExactly("RELOAD failed");
            assertThat(status.database("app"))
                    .as("seed %d", seed)
                    .contains(new PgBouncerStatus.Database(
                            "db1:5432", true, false, connections, transactions, obsolete, true));
        }
    }

    private static String row(String fields) {
        return fields.replace("|", PgBouncerStatus.SEPARATOR);
    }
}
