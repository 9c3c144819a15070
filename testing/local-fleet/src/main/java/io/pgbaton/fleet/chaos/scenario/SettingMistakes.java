package io.pgbaton.fleet.chaos.scenario;

import static io.pgbaton.fleet.chaos.scenario.MistakeScenarios.mistake;

import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.postgres.StopMode;
import java.time.Duration;
import java.util.List;

/// Mistakes in PostgreSQL settings.
final class SettingMistakes {

    private SettingMistakes() {}

    static List<Scenario> all() {
        return List.of(
                mistake(
                        "follows-itself",
                        "a standby is configured to stream from itself",
                        Expectation.noFailover(Duration.ZERO),
                        operator -> operator.psql(
                                operator.standby(),
                                "ALTER SYSTEM SET primary_conninfo = 'host="
                                        + operator.standby().host() + " port="
                                        + operator.standby().postgresPort() + " user=pgbaton'",
                                "SELECT pg_reload_conf()")),
                atNextStart("hot-standby-off", "hot_standby is disabled on a standby", "hot_standby = off"),
                atNextStart(
                        "connections-lowered",
                        "a standby's max_connections is set lower than the primary's",
                        "max_connections = 20"),
                atNextStart(
                        "listens-elsewhere",
                        "a standby is configured to listen only on loopback",
                        "listen_addresses = '127.0.0.1'"),
                atNextStart(
                        "memory-overcommitted",
                        "a standby's shared_buffers exceeds the memory of its host",
                        "shared_buffers = '2TB'"),
                atNextStart(
                        "library-missing",
                        "a standby preloads a library that is not installed",
                        "shared_preload_libraries = 'pg_no_such_library'"),
                mistake(
                        "wal-level-minimal",
                        "the primary is restarted with wal_level = minimal",
                        Expectation.atMostOneFailover(),
                        operator -> {
                            operator.psql(operator.primary(), "ALTER SYSTEM SET wal_level = 'minimal'");
                            operator.restart(operator.primary());
                        },
                        operator -> operator.editor().unset(operator.autoConf(operator.primary()), "wal_level")),
                mistake(
                        "synchronous-to-nobody",
                        "commits on the primary wait for a synchronous standby that does not exist",
                        Expectation.noFailover(Duration.ZERO),
                        operator -> {
                            operator.psql(
                                    operator.primary(),
                                    "ALTER SYSTEM SET synchronous_standby_names = 'FIRST 1 (nowhere)'",
                                    "SELECT pg_reload_conf()");
                            operator.awaitProblemEvent(operator.primary());
                        },
                        operator -> {
                            operator.psql(
                                    operator.primary(),
                                    "ALTER SYSTEM RESET synchronous_standby_names",
                                    "SELECT pg_reload_conf()");
                        }));
    }

    /// Applies a setting that requires a restart to a standby, and stops the server so that its agent restarts it.
    private static Scenario atNextStart(String name, String title, String setting) {
        String parameter = setting.substring(0, setting.indexOf(' '));
        return mistake(
                name,
                title,
                Expectation.noFailover(Duration.ZERO),
                operator -> {
                    NodePlan node = operator.standby();
                    operator.psql(node, "ALTER SYSTEM SET " + setting);
                    operator.stop(node, StopMode.IMMEDIATE);
                },
                operator -> reset(operator, parameter));
    }

    private static void reset(OperatorTools operator, String parameter) {
        NodePlan node = operator.standby();
        operator.editor().unset(operator.autoConf(node), parameter);
        operator.stop(node, StopMode.IMMEDIATE);
    }
}
