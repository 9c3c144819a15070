package io.pgbaton.agent.migration.assess;

import static io.pgbaton.contracts.adopt.Finding.Level.FINE;
import static io.pgbaton.contracts.adopt.Finding.Level.MUST;
import static io.pgbaton.contracts.adopt.Finding.Level.SHOULD;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.adopt.Finding;
import io.pgbaton.contracts.adopt.Survey;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests each problem that can affect the adoption of a repmgr node.
class AssessmentTest {

    private static final Survey.Found RUNS_AS_PRIMARY =
            new Survey.Found(Survey.Kind.PRIMARY, "2026-01-01", new Survey.Daemon(null, false));

    @Test
    void healthyClusterNeedsNoChanges() {
        assertThat(AdoptionAssessment.of(new AdoptionFactsBuilder().facts()))
                .isNotEmpty()
                .allSatisfy(finding ->
                        assertThat(finding.level()).as(finding.what()).isEqualTo(FINE))
                .allSatisfy(finding -> assertThat(finding.change()).isNull());
    }

    static Stream<Arguments> faults() {
        return Stream.of(
                fault("server_version_num", MUST, true, new AdoptionFactsBuilder().version(120010)),
                fault("data_directory", MUST, false, new AdoptionFactsBuilder().setting("data_directory", "/other")),
                fault("wal_level", MUST, true, new AdoptionFactsBuilder().setting("wal_level", "minimal")),
                fault("hot_standby", MUST, true, new AdoptionFactsBuilder().setting("hot_standby", "off")),
                fault("wal_log_hints", SHOULD, true, new AdoptionFactsBuilder().setting("data_checksums", "off")),
                fault("full_page_writes", SHOULD, false, new AdoptionFactsBuilder().setting("full_page_writes", "off")),
                fault("max_wal_senders", MUST, true, new AdoptionFactsBuilder().setting("max_wal_senders", "0")),
                fault("max_wal_senders", SHOULD, true, new AdoptionFactsBuilder().setting("max_wal_senders", "3")),
                fault("max_wal_senders", SHOULD, false, new AdoptionFactsBuilder().sendersInUse(10)),
                fault(
                        "max_replication_slots",
                        MUST,
                        true,
                        new AdoptionFactsBuilder()
                                .conf("use_replication_slots", "yes")
                                .setting("max_replication_slots", "0")),
                fault("wal_keep_size", SHOULD, false, new AdoptionFactsBuilder().setting("wal_keep_size", "0")),
                fault("conninfo", MUST, false, new AdoptionFactsBuilder().conf("conninfo", "host=a,b user=repmgr")),
                fault("node_name", MUST, false, new AdoptionFactsBuilder().conf("node_name", "Zürich")),
                fault(
                        "recovery_target_time",
                        SHOULD,
                        false,
                        new AdoptionFactsBuilder().setting("recovery_target_time", "2020-01-01")),
                fault(
                        "archive_cleanup_command",
                        SHOULD,
                        false,
                        new AdoptionFactsBuilder().setting("archive_cleanup_command", "rm %r")),
                fault(
                        "default_transaction_read_only",
                        SHOULD,
                        false,
                        new AdoptionFactsBuilder().setting("default_transaction_read_only", "on")),
                fault(
                        "primary_slot_name",
                        SHOULD,
                        false,
                        new AdoptionFactsBuilder().standby().setting("primary_slot_name", "patroni_n2")),
                fault(
                        "listen_addresses",
                        SHOULD,
                        true,
                        new AdoptionFactsBuilder().setting("listen_addresses", "localhost")),
                fault("unlogged relations", SHOULD, false, new AdoptionFactsBuilder().unloggedRelations(2)),
                fault("logical slot cdc", SHOULD, false, new AdoptionFactsBuilder().logicalSlot("cdc", false)),
                fault(
                        "synchronous_standby_names",
                        SHOULD,
                        false,
                        new AdoptionFactsBuilder().setting("synchronous_standby_names", "n2")),
                fault(
                        "recovery_min_apply_delay",
                        SHOULD,
                        false,
                        new AdoptionFactsBuilder().standby().setting("recovery_min_apply_delay", "3600000")),
                fault("postmaster.opts", SHOULD, false, new AdoptionFactsBuilder().startUnknown("is not readable")),
                fault(
                        "replication connection",
                        MUST,
                        false,
                        new AdoptionFactsBuilder().refusesReplication("no pg_hba.conf entry")),
                fault(
                        "password in conninfo",
                        MUST,
                        false,
                        new AdoptionFactsBuilder().passwordInConninfo("no password supplied")),
                fault(
                        "conninfo",
                        MUST,
                        false,
                        new AdoptionFactsBuilder().conf("conninfo", "user=repmgr dbname=repmgr")),
                fault(
                        "conninfo",
                        MUST,
                        false,
                        new AdoptionFactsBuilder().conf("conninfo", "host=/run/postgresql user=repmgr")),
                fault("repmgr.nodes", MUST, false, new AdoptionFactsBuilder().conf("node_id", "7")),
                fault(
                        "primary in repmgr.nodes",
                        MUST,
                        false,
                        new AdoptionFactsBuilder().standby().noNodes().node(2, Survey.Kind.STANDBY, 1)),
                fault(
                        "primary in repmgr.nodes",
                        MUST,
                        false,
                        new AdoptionFactsBuilder().node(2, Survey.Kind.PRIMARY, null)),
                fault(
                        "node 2 (n2)",
                        MUST,
                        false,
                        new AdoptionFactsBuilder().node(2, Survey.Kind.STANDBY, true, 1, null, "connection refused")),
                fault(
                        "node 2 (n2)",
                        MUST,
                        false,
                        new AdoptionFactsBuilder().node(2, Survey.Kind.STANDBY, true, 1, RUNS_AS_PRIMARY, null)),
                fault(
                        "node 2 (n2)",
                        SHOULD,
                        false,
                        new AdoptionFactsBuilder().node(2, Survey.Kind.STANDBY, false, 1, null, "refused")),
                fault(
                        "pg_stat_wal_receiver",
                        MUST,
                        false,
                        new AdoptionFactsBuilder().standby().notStreaming()),
                fault("failover", SHOULD, false, new AdoptionFactsBuilder().confWithout("failover")),
                fault("priority", SHOULD, false, new AdoptionFactsBuilder().conf("priority", "50")),
                fault("location", SHOULD, false, new AdoptionFactsBuilder().conf("location", "berlin")));
    }

    private static Arguments fault(String what, Finding.Level level, boolean restart, AdoptionFactsBuilder builder) {
        return Arguments.of(what, level, restart, builder.facts());
    }

    @ParameterizedTest(name = "{1} {0}")
    @MethodSource("faults")
    void reportsEachProblemWithItsFix(String what, Finding.Level level, boolean restart, AdoptionFacts facts) {
        List<Finding> problems = problems(facts);

        assertThat(problems).anySatisfy(finding -> {
            assertThat(finding.what()).isEqualTo(what);
            assertThat(finding.level()).isEqualTo(level);
            assertThat(finding.restart()).isEqualTo(restart);
            assertThat(finding.change()).isNotBlank();
            assertThat(finding.value()).isNotBlank();
            assertThat(finding.why()).isNotBlank();
        });
        assertThat(problems).as("no other findings").extracting(Finding::what).containsOnly(what);
    }

    @ParameterizedTest
    @EnumSource(RequiredPrivilege.class)
    void reportsEachMissingPrivilegeWithGrant(RequiredPrivilege privilege) {
        assertThat(problems(new AdoptionFactsBuilder().lacking(privilege).facts()))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.what())
                            .isEqualTo("right "
                                    + privilege.name().toLowerCase(Locale.ROOT).replace('_', ' '));
                    assertThat(finding.change())
                            .contains("repmgr")
                            .endsWith(";")
                            .doesNotContain("%");
                });
    }

    @Test
    void alterSystemRequiresSuperuserBeforePostgres15() {
        assertThat(problems(new AdoptionFactsBuilder()
                        .version(140002)
                        .lacking(RequiredPrivilege.ALTER_SYSTEM)
                        .facts()))
                .extracting(Finding::change)
                .containsExactly("ALTER ROLE repmgr SUPERUSER;");
    }

    @Test
    void acceptsDisabledAlterSystem() {
        assertThat(problems(new AdoptionFactsBuilder()
                        .version(170002)
                        .setting("allow_alter_system", "off")
                        .facts()))
                .isEmpty();
    }

    @Test
    void namesWhatLogicalSlotNeedsToSurviveOnEachVersion() {
        assertThat(slotChange(150004)).contains("upgrade to PostgreSQL 16");
        assertThat(slotChange(160004))
                .contains("add cdc to failover_slots", "hot_standby_feedback = on")
                .doesNotContain("sync_replication_slots");
        assertThat(slotChange(170002))
                .contains(
                        "failover = true",
                        "sync_replication_slots = on",
                        "use_replication_slots=yes",
                        "hot_standby_feedback = on");
    }

    private static String slotChange(int version) {
        return String.valueOf(problems(new AdoptionFactsBuilder()
                        .version(version)
                        .setting("hot_standby_feedback", "off")
                        .setting("sync_replication_slots", "off")
                        .logicalSlot("cdc", false)
                        .facts())
                .getFirst()
                .change());
    }

    @Test
    void acceptsSynchronizedLogicalSlot() {
        assertThat(problems(new AdoptionFactsBuilder()
                        .version(170002)
                        .conf("use_replication_slots", "yes")
                        .setting("hot_standby_feedback", "on")
                        .setting("sync_replication_slots", "on")
                        .logicalSlot("cdc", true)
                        .facts()))
                .isEmpty();
    }

    @Test
    void acceptsNonSuperuserWithAllPrivileges() {
        assertThat(AdoptionAssessment.of(new AdoptionFactsBuilder().lacking().facts()))
                .filteredOn(finding -> finding.what().equals("role repmgr"))
                .extracting(Finding::value)
                .containsExactly("not a superuser");
    }

    static Stream<Arguments> questions() {
        return Stream.of(
                informationalCase(
                        "shared_preload_libraries",
                        new AdoptionFactsBuilder().setting("shared_preload_libraries", "repmgr")),
                informationalCase(
                        "restart_after_crash", new AdoptionFactsBuilder().setting("restart_after_crash", "on")),
                informationalCase(
                        "wal_log_hints",
                        new AdoptionFactsBuilder()
                                .setting("data_checksums", "off")
                                .setting("wal_log_hints", "on")),
                informationalCase("failover", new AdoptionFactsBuilder().conf("failover", "manual")),
                informationalCase("password in conninfo", new AdoptionFactsBuilder().passwordInConninfo(null)),
                informationalCase(
                        "max_replication_slots", new AdoptionFactsBuilder().conf("use_replication_slots", "true")),
                informationalCase("node 3 (n3)", new AdoptionFactsBuilder().node(3, Survey.Kind.WITNESS, 1)),
                informationalCase(
                        "upstream_node_id",
                        new AdoptionFactsBuilder()
                                .standby()
                                .node(3, Survey.Kind.STANDBY, 1)
                                .node(2, Survey.Kind.STANDBY, 3)),
                informationalCase(
                        "recovery_min_apply_delay",
                        new AdoptionFactsBuilder()
                                .standby()
                                .setting("recovery_min_apply_delay", "60000")
                                .conf("priority", "0")));
    }

    private static Arguments informationalCase(String what, AdoptionFactsBuilder builder) {
        return Arguments.of(what, builder.facts());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("questions")
    void reportsInformationalFindings(String what, AdoptionFacts facts) {
        assertThat(AdoptionAssessment.of(facts))
                .filteredOn(finding -> finding.what().equals(what))
                .singleElement()
                .extracting(Finding::level)
                .isEqualTo(FINE);
    }

    @Test
    void allowsLoopbackListenAddressForSingleHostCluster() {
        assertThat(problems(new AdoptionFactsBuilder()
                        .conf("conninfo", "host=127.0.0.1 user=repmgr dbname=repmgr")
                        .setting("listen_addresses", "127.0.0.1")
                        .facts()))
                .isEmpty();
    }

    @Test
    void ignoresServerOfWitness() {
        AdoptionFacts witness = new AdoptionFactsBuilder()
                .node(3, Survey.Kind.WITNESS, 1)
                .conf("node_id", "3")
                .setting("wal_level", "minimal")
                .lacking(RequiredPrivilege.PROMOTE)
                .facts();

        assertThat(problems(witness)).isEmpty();
    }

    @Test
    void sortsFindingsBySeverity() {
        List<Finding> findings = AdoptionAssessment.of(new AdoptionFactsBuilder()
                .setting("wal_level", "minimal")
                .setting("full_page_writes", "off")
                .refusesReplication("no entry")
                .facts());

        assertThat(findings).extracting(Finding::level).isSortedAccordingTo(Comparator.naturalOrder());
        assertThat(findings.getFirst().what()).isEqualTo("wal_level");
    }

    private static List<Finding> problems(AdoptionFacts facts) {
        return AdoptionAssessment.of(facts).stream()
                .filter(finding -> finding.level() != FINE)
                .toList();
    }
}
