package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.process.ExternalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A changed setting either takes effect on a streaming standby, or the new agent reports what it needs.
@RealCluster
@Tag("agent")
class ReloadedSettingsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String DELAY = "SHOW recovery_min_apply_delay";
    private static final String NEEDS_RESTART = "The change of pg_ctl_options takes effect when PostgreSQL restarts";

    @Test
    void appliesReplicationSettingsAndReportsThoseThatNeedRestart(TestCluster cluster) throws IOException {
        TestNode primary = cluster.primary(1);
        primary.server.execute("CREATE ROLE streamer LOGIN REPLICATION");
        TestNode standby = cluster.standby(2, "priority = 0");
        await().atMost(TIMEOUT)
                .until(() -> Files.exists(standby.stateDirectory().resolve("replication")));
        long postmaster = standby.postmasterPid();

        standby.configure("replication_user = streamer", "use_replication_slots = on", "recovery_min_apply_delay = 1h");
        standby.replaceAgent();
        primary.awaitValue("SELECT usename FROM pg_stat_replication", "streamer");
        primary.awaitValue("SELECT slot_name FROM pg_replication_slots WHERE active", "repmgr_slot_2");
        standby.awaitValue(DELAY, "1h");
        assertThat(standby.log()).doesNotContain("when PostgreSQL restarts");

        standby.reconfigure("use_replication_slots", "off");
        standby.reconfigure("recovery_min_apply_delay", "2h");
        standby.reconfigure("pg_ctl_options", "-o \"" + standby.server.postgresOptions() + " -c work_mem=5MB\"");
        standby.replaceAgent();
        standby.awaitValue(DELAY, "2h");
        primary.awaitValue("SELECT count(*) FROM pg_replication_slots", "0");
        standby.awaitLogged(NEEDS_RESTART);

        primary.server.execute("CREATE TABLE t ()");
        standby.reconfigure("recovery_min_apply_delay", "");
        standby.replaceAgent();
        standby.awaitValue("SELECT to_regclass('t')", "t");
        assertThat(standby.postmasterPid()).isEqualTo(postmaster);

        standby.reconfigure("pg_bindir", "/nonexistent");
        List<String> takeOver = new ArrayList<>(AgentProgram.commandLine(standby.configurationFile()));
        takeOver.add("--take-over");
        assertThat(ExternalCommand.tryToRun(TIMEOUT, standby.server.user().command(takeOver))
                        .output())
                .contains("Failed to reload: pg_bindir '/nonexistent' does not contain PostgreSQL");
    }
}
