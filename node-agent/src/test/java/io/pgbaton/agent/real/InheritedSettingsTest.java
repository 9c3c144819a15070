package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.fleet.process.OsUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Recovery settings that a restore left in a server's configuration. They matter because the agent always starts
/// the server as a standby.
@RealCluster
@Tag("agent")
class InheritedSettingsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String COUNT = "SELECT count(*) FROM t";

    @Test
    void restartedPrimaryKeepsItsLastCommits(TestCluster cluster) throws IOException {
        TestNode first = cluster.primary(1);
        Path archive = foreignArchive(first);
        first.server.execute("CREATE TABLE t AS SELECT generate_series(1, 1000) AS n");

        // a running agent overrides the setting immediately, so that a manual start is safe too
        first.server.execute("ALTER SYSTEM SET recovery_target_xid = '700'");
        awaitOverruledEvents(cluster, "recovery_target_xid");
        assertThat(autoConf(first)).contains("recovery_target_xid = ''");

        first.killAgent();
        first.server.execute("ALTER SYSTEM SET recovery_target_time = '2020-01-01'");
        first.server.execute("ALTER SYSTEM SET recovery_target_action = 'promote'");
        first.server.execute("ALTER SYSTEM SET restore_command = 'cp " + archive + "/%f %p'");
        first.server.execute("ALTER SYSTEM SET hot_standby = 'off'");
        Files.writeString(
                first.server.dataDirectory().resolve("postgresql.conf"),
                "\nrecovery_target_name = 'before the restore'\nrecovery_target_timeline = 'current'\n",
                StandardOpenOption.APPEND);
        first.server.killAll();
        first.startAgent();
        cluster.await(1, beat -> beat.releases(new Term(1)));
        cluster.await(1, beat -> beat.servesAs(Role.STANDBY));
        cluster.freeze(true, 1);
        cluster.promote(1, null);
        assertThat(first.server.query(COUNT)).isEqualTo("1000");
        assertThat(first.server.query("SHOW restore_command"))
                .endsWith("cp " + archive + "/%f %p")
                .startsWith("case %f");
        assertThat(first.server.query("SHOW recovery_target_name")).isEmpty();
        awaitOverruledEvents(cluster, "recovery_target_time", "restore_command", "hot_standby");

        // a clone inherits none of these settings and has all rows
        TestNode second = cluster.standby(2);
        assertThat(second.server.query("SHOW recovery_target_name")).isEmpty();
        assertThat(second.server.query(COUNT)).isEqualTo("1000");
    }

    @Test
    void recoveryThatStopsAtARaisedLimitNamesAFixThatWorks(TestCluster cluster) throws IOException {
        TestNode source = cluster.node(2);
        source.server.initdb("max_connections = 100", "wal_keep_size = 1GB");
        source.server.start();
        TestNode restored = cluster.node(1);
        restored.server.cloneFrom(source.server);
        source.server.execute("ALTER SYSTEM SET max_connections = 150");
        source.server.stop(StopMode.FAST);
        source.server.start();
        source.server.execute("CREATE TABLE t AS SELECT generate_series(1, 1000) AS n");
        source.server.execute("SELECT pg_create_restore_point('filled')");
        source.server.execute("DELETE FROM t");
        Path data = restored.server.dataDirectory();
        Files.writeString(
                data.resolve("postgresql.auto.conf"),
                "recovery_target_name = 'filled'\nrestore_command = 'cp " + source.server.dataDirectory()
                        + "/pg_wal/%f %p'\n");
        Files.move(data.resolve("standby.signal"), data.resolve("recovery.signal"));

        restored.startAgent();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(condition(cluster)
                                .map(NodeDescribed.Condition::details)
                                .orElse(""))
                        .contains("max_connections", "Restart the agent"));
        restored.killHost();
        restored.startAgent();

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(condition(cluster).map(NodeDescribed.Condition::trouble))
                        .contains(Reason.RESTORE_COMPLETE));
        assertThat(restored.server.query(COUNT)).isEqualTo("1000");
    }

    private static Optional<NodeDescribed.Condition> condition(TestCluster cluster) {
        return cluster.described(1).map(NodeDescribed::condition);
    }

    private static void awaitOverruledEvents(TestCluster cluster, String... settings) {
        await().atMost(TIMEOUT).until(() -> settings(cluster).containsAll(List.of(settings)));
    }

    private static List<String> settings(TestCluster cluster) {
        return cluster.events(1, EventKind.SETTING_OVERRULED).stream()
                .map(event -> event.outcome().data().getOrDefault("setting", ""))
                .toList();
    }

    private static String autoConf(TestNode node) throws IOException {
        return Files.readString(node.server.dataDirectory().resolve("postgresql.auto.conf"));
    }

    /// Creates an archive in which timeline 9 forks from timeline 1, long before the end of this server's WAL.
    private static Path foreignArchive(TestNode node) throws IOException {
        Path archive = Files.createDirectory(node.server.dataDirectory().resolveSibling("archive"));
        Files.writeString(archive.resolve("00000009.history"), "1\t0/1000028\tno recovery target specified\n");
        OsUser.forServers().own(archive);
        return archive;
    }
}
