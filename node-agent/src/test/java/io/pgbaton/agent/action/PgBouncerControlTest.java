package io.pgbaton.agent.action;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.postgres.PostgresPrograms;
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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Uses a fake `psql` to simulate a PgBouncer console that sometimes does not respond.
class PgBouncerControlTest {

    private static final ClusterId CLUSTER = new ClusterId("orders");
    private static final NodeId PRIMARY = new NodeId(1);

    @TempDir
    private Path directory = Path.of("");

    private final DecisionLogState decisions = new DecisionLogState(DecisionLog.unread(CLUSTER, PRIMARY));

    @Test
    void resumesClientsWhenConsoleRespondsAgain() throws Exception {
        Path psql = Files.writeString(directory.resolve("psql"), """
                #!/bin/sh
                cd '%s'
                [ -e silent ] && { echo "$*" >> unanswered; exit 2; }
                echo "$*, by $PGPASSWORD" >> answered
                """.formatted(directory));
        Files.setPosixFilePermissions(psql, PosixFilePermissions.fromString("rwxr-xr-x"));
        AgentConfig.Pooler pooler = new AgentConfig.Pooler(
                Conninfo.parse("host=127.0.0.1 port=6432 password=SECRET dbname=pgbouncer"),
                directory.resolve("databases.ini"),
                List.of("shop"));
        PgBouncerControl control = new PgBouncerControl(
                pooler, new PostgresPrograms(Optional.of(directory), Map.of()), decisions, () -> {});
        view(1, new Phase.Steady());
        decisions.caughtUp();
        Thread thread = Thread.ofPlatform().daemon().start(control);
        try {
            awaitCommand("answered", "RESUME shop");
            Files.delete(directory.resolve("answered"));

            Files.createFile(directory.resolve("silent"));
            view(2, new Phase.Stopping(new Phase.Switchover(new RequestId("r1"), new NodeId(2))));
            awaitCommand("unanswered", "PAUSE shop");
            awaitCommand("unanswered", "RESUME shop");
            view(3, new Phase.Steady());
            Files.delete(directory.resolve("silent"));

            awaitCommand("answered", "RESUME shop");
            assertThat(written("answered")).contains(", by SECRET").doesNotContain("password");
        } finally {
            thread.interrupt();
            thread.join();
        }
    }

    private void awaitCommand(String file, String command) {
        await(command).atMost(Duration.ofSeconds(30)).until(() -> written(file).contains(command));
    }

    private String written(String file) throws IOException {
        Path path = directory.resolve(file);
        return Files.exists(path) ? Files.readString(path) : "";
    }

    private void view(long version, Phase phase) {
        NodeProfile profile = new NodeProfile(
                "n1",
                NodeProfile.Kind.SERVER,
                new NodeProfile.Election(100, "default", true),
                new NodeProfile.Address("host=n1 port=5432", "http://n1:8743"),
                new NodeProfile.Software("1", 150_000, null),
                null);
        ClusterView view = new ClusterView(
                CLUSTER,
                version,
                new ClusterView.Reign(new Term(3), PRIMARY, null, null),
                phase,
                List.of(new ClusterView.Member(PRIMARY, profile, true, null)));
        decisions.read(new Decision.ViewChanged(view, version - 1, Reason.NODE_CHANGED, "by the test"));
    }
}
