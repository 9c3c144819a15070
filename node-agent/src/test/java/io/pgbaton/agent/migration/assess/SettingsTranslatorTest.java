package io.pgbaton.agent.migration.assess;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.adopt.Survey;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Tests the translation of repmgr.conf to agent.conf.
class SettingsTranslatorTest {

    private static Map<String, String> translated(AdoptionFactsBuilder builder) {
        return SettingsTranslator.of(builder.facts()).taken().stream()
                .collect(Collectors.toMap(Survey.Setting::name, Survey.Setting::value));
    }

    private static Map<String, String> dropped(AdoptionFactsBuilder builder) {
        return SettingsTranslator.of(builder.facts()).dropped().stream()
                .collect(Collectors.toMap(Survey.Setting::name, Survey.Setting::note));
    }

    @Test
    void keepsEquivalentSettings() {
        assertThat(translated(new AdoptionFactsBuilder().conf("priority", "50").conf("promote_check_timeout", "90")))
                .containsEntry("node_id", "1")
                .containsEntry("priority", "50")
                .containsEntry("promote_check_timeout", "90");
    }

    @Test
    void removesPasswordFromConninfo() {
        assertThat(translated(
                        new AdoptionFactsBuilder().conf("conninfo", "host=a user=repmgr password='s e' dbname=repmgr")))
                .containsEntry("conninfo", "host=a user=repmgr dbname=repmgr");
    }

    @Test
    void alwaysSetsFailoverExplicitly() {
        assertThat(translated(new AdoptionFactsBuilder())).containsEntry("failover", "automatic");
        assertThat(translated(new AdoptionFactsBuilder().confWithout("failover")))
                .containsEntry("failover", "manual");
    }

    @Test
    void preservesServerStartOptions() {
        AdoptionFactsBuilder debian = new AdoptionFactsBuilder()
                .startedWith("-D", "/data", "-c", "config_file=/etc/postgresql/15/main/pg.conf");

        assertThat(translated(debian))
                .containsEntry("pg_bindir", "/usr/lib/postgresql/15/bin")
                .containsEntry("pg_ctl_options", "-o \"-c config_file=/etc/postgresql/15/main/pg.conf\"");
        assertThat(translated(new AdoptionFactsBuilder()
                        .startedWith("-D", "/data", "-c", "work_mem = 4MB")
                        .conf("pg_ctl_options", "-s")))
                .containsEntry("pg_ctl_options", "-s -o \"-c 'work_mem = 4MB'\"");
    }

    @Test
    void repmgrPgCtlOptionsTakePrecedence() {
        assertThat(translated(new AdoptionFactsBuilder()
                        .startedWith("-D", "/data", "-p", "5433")
                        .conf("pg_ctl_options", "-o \"-p 5434\"")))
                .containsEntry("pg_ctl_options", "-o \"-p 5434\"");
    }

    @Test
    void setsUpstreamOnlyForCascadedStandby() {
        assertThat(translated(new AdoptionFactsBuilder().standby())).doesNotContainKey("upstream_node_id");
        assertThat(translated(new AdoptionFactsBuilder()
                        .standby()
                        .node(3, Survey.Kind.STANDBY, 1)
                        .node(2, Survey.Kind.STANDBY, 3)))
                .containsEntry("upstream_node_id", "3");
    }

    @Test
    void dropsServerSettingsOfWitness() {
        AdoptionFactsBuilder witness = new AdoptionFactsBuilder()
                .node(3, Survey.Kind.WITNESS, 1)
                .conf("node_id", "3")
                .conf("priority", "1");

        assertThat(translated(witness))
                .containsOnlyKeys("node_id", "node_name", "witness")
                .containsEntry("witness", "on");
        assertThat(dropped(witness))
                .containsEntry("data_directory", "a pgbaton witness has no server")
                .containsEntry("priority", "a pgbaton witness has no server")
                .containsEntry("conninfo", "a pgbaton witness has no server");
    }

    @Test
    void explainsEachDroppedSetting() {
        assertThat(dropped(new AdoptionFactsBuilder()
                        .conf("promote_command", "x")
                        .conf("service_stop_command", "x")
                        .conf("event_notification_command", "x")
                        .conf("reconnect_attempts", "6")
                        .conf("log_file", "/var/log/repmgr.log")
                        .conf("my_own", "1")))
                .containsEntry("promote_command", "the agent promotes and follows automatically")
                .containsEntry("service_stop_command", "the agent starts and stops its server with pg_ctl")
                .containsEntry("my_own", "has no equivalent in pgbaton")
                .containsKeys("event_notification_command", "reconnect_attempts", "log_file")
                .doesNotContainKeys("node_id", "conninfo", "failover");
    }
}
