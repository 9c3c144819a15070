package io.pgbaton.fleet.chaos.scenario;

import static io.pgbaton.fleet.chaos.scenario.MistakeScenarios.mistake;

import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.postgres.StopMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Mistakes that corrupt, move or delete files.
final class FileMistakes {

    /// An empty `pg_hba.conf` would have no effect, because PostgreSQL keeps its current rules.
    private static final String REJECT_ALL = "local all all reject\nhost all all all reject\n";

    private FileMistakes() {}

    static List<Scenario> all() {
        return List.of(
                mistake(
                        "hba-refuses",
                        "the primary's pg_hba.conf rejects all connections, which breaks replication",
                        Expectation.noFailover(Duration.ZERO),
                        operator -> {
                            operator.editor().replace(hba(operator), REJECT_ALL);
                            operator.psql(operator.primary(), "SELECT pg_reload_conf()");
                            operator.terminate(operator.primary(), "walsender");
                        },
                        operator -> {
                            operator.editor().restore(hba(operator));
                            operator.reload(operator.primary());
                        }),
                mistake(
                        "settings-garbled",
                        "a manual edit leaves a syntax error in a standby's postgresql.auto.conf",
                        Expectation.noFailover(Duration.ZERO),
                        operator -> {
                            operator.editor()
                                    .append(operator.autoConf(operator.standby()), "\nmax_connections 'a hundred\n");
                            operator.stop(operator.standby(), StopMode.IMMEDIATE);
                        },
                        operator -> operator.editor().restore(operator.autoConf(operator.standby()))),
                mistake(
                        "agent-conf-garbled",
                        "a standby's agent.conf is made invalid, and its agent crashes",
                        Expectation.noFailover(Duration.ZERO),
                        operator -> corruptAgentConf(operator, operator.standby()),
                        operator -> operator.editor().restore(operator.folder().agentConf(operator.standby()))),
                mistake(
                        "primary-agent-conf-garbled",
                        "the primary's agent.conf is made invalid, and its agent crashes",
                        Expectation.failover(Expectation.Loss.UNRECEIVED, Duration.ZERO),
                        operator -> {
                            corruptAgentConf(operator, operator.primary());
                            operator.testbed().awaitSuccessorOf(operator.primary());
                        },
                        operator -> operator.editor().restore(operator.folder().agentConf(operator.primary()))),
                mistake(
                        "data-moved",
                        "a standby's data directory is moved",
                        Expectation.noFailover(Duration.ZERO),
                        operator -> {
                            operator.editor().move(operator.data(operator.standby()), movedDataDirectory(operator));
                        },
                        operator -> operator.editor()
                                .move(movedDataDirectory(operator), operator.data(operator.standby()))),
                mistake(
                        "data-opened",
                        "a standby's data directory is made world-readable, which PostgreSQL rejects",
                        Expectation.noFailover(Duration.ZERO),
                        operator -> {
                            operator.editor().chmod(operator.data(operator.standby()), "rwxr-xr-x");
                            operator.stop(operator.standby(), StopMode.IMMEDIATE);
                        },
                        operator -> operator.editor().chmod(operator.data(operator.standby()), "rwx------")),
                mistake(
                        "log-removed",
                        "a standby's pg_wal is emptied to free disk space",
                        Expectation.noFailover(Duration.ZERO),
                        operator -> {
                            operator.editor()
                                    .removeFilesBelow(
                                            operator.data(operator.standby()).resolve("pg_wal"));
                            operator.stop(operator.standby(), StopMode.IMMEDIATE);
                        }),
                mistake(
                        "state-removed",
                        "the state files of a standby's agent are deleted, and then the primary crashes",
                        Expectation.failover(Expectation.Loss.NONE, Duration.ZERO),
                        operator -> {
                            operator.editor().removeFilesBelow(operator.folder().agentState(operator.standby()));
                            operator.stop(operator.primary(), StopMode.IMMEDIATE);
                            operator.testbed().awaitSuccessorOf(operator.primary());
                        }));
    }

    private static void corruptAgentConf(OperatorTools operator, NodePlan node) {
        operator.editor().append(operator.folder().agentConf(node), "\nnode_id = 'first'\n");
        operator.killAgent(node);
    }

    private static Path hba(OperatorTools operator) {
        return operator.data(operator.primary()).resolve("pg_hba.conf");
    }

    private static Path movedDataDirectory(OperatorTools operator) {
        Path data = operator.data(operator.standby());
        return data.resolveSibling(data.getFileName() + ".aside");
    }
}
