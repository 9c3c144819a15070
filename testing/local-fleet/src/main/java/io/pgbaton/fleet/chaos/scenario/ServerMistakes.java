package io.pgbaton.fleet.chaos.scenario;

import static io.pgbaton.fleet.chaos.scenario.MistakeScenarios.mistake;

import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.run.FaultTarget;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Mistakes that stop, start or repair servers without going through pgbaton.
final class ServerMistakes {

    private ServerMistakes() {}

    static List<Scenario> all() {
        return List.of(
                mistake(
                        "stopped-at-once",
                        "pg_ctl stop -m immediate is run on the primary",
                        Expectation.failover(Expectation.Loss.NONE, Duration.ZERO),
                        operator -> {
                            operator.stop(operator.primary(), StopMode.IMMEDIATE);
                            operator.testbed().awaitSuccessorOf(operator.primary());
                        }),
                mistake(
                        "restarted-past-us",
                        "the primary is restarted with pg_ctl",
                        Expectation.atMostOneFailover(),
                        operator -> operator.restart(operator.primary())),
                mistake(
                        "backend-killed",
                        "a backend of the primary is killed with kill -9",
                        Expectation.failover(Expectation.Loss.NONE, Duration.ZERO),
                        operator -> {
                            operator.kill(operator.primary(), "postgres: app");
                            operator.testbed().awaitSuccessorOf(operator.primary());
                        }),
                mistake(
                        "recovery-killed",
                        "a standby's startup process is killed with kill -9",
                        Expectation.noFailover(Duration.ZERO),
                        operator -> operator.kill(operator.standby(), "startup")),
                mistake(
                        "pid-file-removed",
                        "the primary's postmaster.pid is mistaken for a stale file and deleted",
                        Expectation.atMostOneFailover(),
                        ServerMistakes::removePidFile),
                mistake(
                        "log-reset",
                        "pg_resetwal is run on a stopped standby",
                        Expectation.noFailover(Duration.ZERO),
                        ServerMistakes::resetWal),
                mistake(
                        "second-agent",
                        "a second agent is started with the same configuration file",
                        Expectation.noFailover(Duration.ZERO),
                        operator -> {
                            NodePlan node = operator.primary();
                            ExternalCommand.Result result = operator.runAgent(node);
                            operator.require(result.status() != 0, "a second agent of " + node.label() + " ran");
                        }),
                mistake(
                        "server-frozen",
                        "a standby's postmaster is left suspended in a debugger",
                        Expectation.noFailover(Duration.ZERO),
                        operator -> operator.testbed().host(operator.standby()).hang(FaultTarget.POSTMASTER),
                        operator -> operator.testbed().host(operator.standby()).resume()));
    }

    /// PostgreSQL checks the file only once a minute and then shuts down, which must not hit a later scenario.
    private static void removePidFile(OperatorTools operator) {
        Path file = operator.data(operator.primary()).resolve("postmaster.pid");
        operator.editor().remove(file);
        operator.testbed().poll("the server to restart with a new postmaster.pid", () -> Files.exists(file));
    }

    private static void resetWal(OperatorTools operator) {
        NodePlan node = operator.standby();
        operator.requestServiceAction(node, ServiceAction.STOP);
        operator.awaitDown(node);
        operator.runPostgresTool(node, "pg_resetwal", "-f", operator.data(node).toString());
        operator.requestServiceAction(node, ServiceAction.START);
    }
}
