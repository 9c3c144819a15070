package io.pgbaton.agent.migration.assess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.agent.config.AgentConfigException;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.patroni.PatroniConfig;
import io.pgbaton.contracts.adopt.Finding;
import io.pgbaton.contracts.adopt.Survey;
import io.pgbaton.fleet.process.ExternalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PatroniTranslatorTest {

    private static final String LOCAL = """
        scope: Orders.EU
        name: b
        ttl: 5
        made_up: 1
        postgresql:
          connect_address: 10.0.0.2:5433
          callbacks: {on_start: /bin/echo 'a b', on_reload: /bin/true}
          create_replica_methods: [wal_g, basebackup]
          wal_g: {command: envdir /etc/walg wal-g backup-fetch /data LATEST, no_params: yes}
          authentication:
            superuser: {username: admin, password: hunter2}
        tags: {nofailover: no, failover_priority: 0, nosync: on, nostream: true, replicatefrom: a, rack: 7}
        """;

    private final Path directory;

    PatroniTranslatorTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private PatroniConfig read(String local, String dynamic) throws IOException {
        Files.writeString(directory.resolve(PatroniConfig.DYNAMIC), dynamic);
        return PatroniConfig.local(
                        Optional.of(Files.writeString(directory.resolve("p.yml"), local)),
                        Map.of("PATRONI_SUPERUSER_SSLMODE", "require"))
                .over(PatroniConfig.dynamic(directory).orElseThrow());
    }

    @Test
    void translatesAndJudgesEverySetting() throws IOException {
        PatroniConfig config = read(LOCAL, "{}");
        Conninfo address = Conninfo.parse("host=h");
        PatroniTranslator translator = new PatroniTranslator(
                config,
                new PatroniTranslator.Running(
                        Path.of("/data"),
                        new TreeMap<>(Map.of("a", address, "b", address)),
                        Optional.empty(),
                        List.of(),
                        3));
        Map<String, String> settings =
                translator.settings().stream().collect(Collectors.toMap(Survey.Setting::name, Survey.Setting::value));
        assertThat(settings)
                .containsAllEntriesOf(Map.of(
                        "node_id",
                        "2",
                        "upstream_node_id",
                        "1",
                        "priority",
                        "100",
                        "tags",
                        "nosync=true, rack=7",
                        "role_change_primary_name",
                        "master",
                        "conninfo",
                        "host=10.0.0.2 port=5433 user=admin dbname=postgres sslmode=require",
                        "clone_command",
                        "envdir /etc/walg wal-g backup-fetch \"$PGBATON_CLONE_DIRECTORY\" LATEST"));
        assertThat(ExternalCommand.run(
                        Duration.ofMinutes(1),
                        List.of("sh", "-c", settings.get("role_change_command") + " on_start replica orders-eu")))
                .isEqualTo("a b on_start replica Orders.EU\n");
        assertThat(translator.verdicts())
                .hasSameSizeAs(config.values().keySet())
                .filteredOn(each -> each.verdict() == Survey.Verdict.UNSUPPORTED)
                .map(Survey.Judged::name)
                .containsExactly("made_up", "postgresql.callbacks.on_reload", "tags.nostream");
        assertThat(new PatroniRules(config, Set.of()).ofSettings())
                .map(Finding::what)
                .containsExactly("tags.nostream");
        assertThat(settings + " " + translator.verdicts()).doesNotContain("hunter2");
    }

    @Test
    void policyHasPatronisDefaultsAndIgnoresLocalTimeouts() throws IOException {
        assertThat(new PatroniPolicy(read(LOCAL, "{}"), Set.of()).values(Set.of()))
                .containsAllEntriesOf(
                        Map.of("lease", "30s", "maximum_lag", "1MB", "on_crash", "restart", "synchronous_mode", "off"));
    }

    @Test
    void policyFollowsDynamicConfiguration() throws IOException {
        PatroniPolicy policy = new PatroniPolicy(read(LOCAL, """
        {"ttl": "60", "synchronous_mode": "quorum", "synchronous_node_count": 2,
         "slots": {"barman": null, "db_1": {"type": "physical"}, "cdc": {"database": "d", "plugin": "pgoutput"}}}
        """), Set.of("DB-1"));
        assertThat(policy.values(Set.of()))
                .containsAllEntriesOf(Map.of(
                        "lease",
                        "1min",
                        "synchronous_selection",
                        "quorum",
                        "synchronous_standbys",
                        "2",
                        "permanent_slots",
                        "barman",
                        "copy_member_slots",
                        "on"));
        assertThat(policy.slots(true)).containsExactly("cdc");
    }

    @ParameterizedTest
    @CsvSource({"true, 2, strict, 1", "true, 1, strict,", "false, 2, on,"})
    void strictModeRequiresOneStandby(boolean strict, String count, String mode, @Nullable String minimum)
            throws IOException {
        Map<String, String> policy =
                new PatroniPolicy(read(LOCAL, """
        {"synchronous_mode": true, "synchronous_mode_strict": %s, "synchronous_node_count": %s}
        """.formatted(strict, count)), Set.of()).values(Set.of());
        assertThat(policy).containsEntry("synchronous_mode", mode).containsEntry("synchronous_standbys", count);
        assertThat(policy.get("synchronous_minimum")).isEqualTo(minimum);
    }

    @Test
    void copiesMemberSlotsIfPatroniDoesSoByDefault() throws IOException {
        PatroniPolicy policy = new PatroniPolicy(read(LOCAL, "{}"), Set.of("db-1", "db-2"));
        assertThat(policy.values(Set.of("db_1"))).containsEntry("copy_member_slots", "on");
        assertThat(policy.values(Set.of("barman"))).doesNotContainKey("copy_member_slots");
    }

    /// `pgbaton cluster config` refuses `restore_command`.
    @Test
    void recommendsAlterSystemForRestoreCommand() {
        assertThat(PatroniVerdicts.of("postgresql.recovery_conf.restore_command")
                        .note())
                .contains("on the primary: ALTER SYSTEM SET restore_command = 'VALUE';");
    }

    @Test
    void readsWindowsFileLikeCleanOne() throws IOException {
        assertThat(read("\uFEFF" + LOCAL.replace("\n", "\r\n"), "{}")).isEqualTo(read(LOCAL, "{}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "- a", "password: 'hunter2", "name: {{ host }}", "a: &a {b: *a}", "a: !!int hunter2"})
    void rejectsInvalidFileWithoutQuotingIt(String text) {
        assertThatThrownBy(() -> read(text, "{}"))
                .isInstanceOf(AgentConfigException.class)
                .hasMessageContaining("p.yml")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void damagedFileIsReadOrRejectedWithOneLine() throws IOException {
        Random random = new Random(1);
        String damage = ":{}[]&*!|>'\"\t\n -?%";
        for (int i = 0; i < 300; i++) {
            StringBuilder text = new StringBuilder(LOCAL);
            text.setCharAt(random.nextInt(text.length()), damage.charAt(random.nextInt(damage.length())));
            try {
                assertThat(read(text.toString(), "{}").values()).isNotEmpty();
            } catch (AgentConfigException e) {
                assertThat(e.getMessage()).hasLineCount(1).doesNotContain("hunter2");
            }
        }
    }
}
