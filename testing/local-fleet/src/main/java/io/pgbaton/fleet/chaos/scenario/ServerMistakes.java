package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.run.FaultTarget;
import java.time.Duration;
import java.util.List;

/// Mistakes that stop, start or repair servers without going through pgbaton.
final class ServerMistakes {

    private ServerMistakes() {}

    static List<Mistake> all() {
        return List.of(
                new Mistake(
                        "stopped-at-once",
                        "pg_ctl stop -m immediate is run on the primary",
                        Expectation.failover(Expectation.Loss.NONE, Duration.ZERO),
                        operator -> {
                            operator.stop(operator.primary(), StopMode.IMMEDIATE);
                            operator.testbed().awaitSuccessorOf(operator.primary());
                        }),
                new Mistake(
                        "restarted-past-us",
                        "the primary is restarted with pg_ctl",
                        Expectation.atMostOneFailover(),
                        operator -> operator.restart(operator.primary())),
                new Mistake(
                        "backend-killed",
                        "a backend of the primary is killed with kill -9",
                        Expectation.failover(Expectation.Loss.NONE, Duration.ZERO),
                        operator -> {
                            operator.kill(operator.primary(), "postgres: app");
                            operator.testbed().awaitSuccessorOf(operator.primary());
                        }),
                new Mistake(
                        "recovery-killed",
                        "a standby's startup process is killed with kill -9",
                        Expectation.noFailover(Duration.ZERO),
                        operator -> operator.kill(operator.standby(), "startup")),
                new Mistake(
                        "pid-file-removed",
                        "the primary's postmaster.pid is mistaken for a stale file and deleted",
                        Expectation.atMostOneFailover(),
                        operator -> operator.editor()
                                .remove(operator.data(operator.primary()).resolve("postmaster.pid"))),
                new Mistake(
                        "log-reset",
                        "pg_resetwal is run on a stopped standby",
                        Expectation.noFailover(Duration.ZERO),
                        ServerMistakes::resetWal),
                new Mistake(
                        "second-agent",
                        "a second agent is started with the same configuration file",
                        Expectation.noFailover(Duration.ZERO),
                        operator -> {
                            NodePlan node = operator.primary();
                            ExternalCommand.Result result = operator.runAgent(node);
                            operator.require(result.status() != 0, "a second agent of " + node.label() + " ran");
                        }),
                new Mistake(
                        "server-frozen",
                        "a standby's postmaster is left suspended in a debugger",
                        Expectation.noFailover(Duration.ZERO),
                        operator -> operator.testbed().host(operator.standby()).hang(FaultTarget.POSTMASTER),
                        operator -> operator.testbed().host(operator.standby()).resume()));
    }

    private static void resetWal(OperatorTools operator) {
        NodePlan node = operator.standby();
        operator.requestServiceAction(node, ServiceAction.STOP);
        operator.awaitDown(node);
        operator.runPostgresTool(node, "pg_resetwal", "-f", operator.data(node).toString());
        operator.requestServiceAction(node, ServiceAction.START);
    }
}
