package io.pgbaton.fleet.chaos.scenario;

import static io.pgbaton.fleet.chaos.scenario.MistakeScenarios.mistake;

import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Host;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/// Mistakes that lock agents out of their servers. Each agent is restarted during the lockout, because an open
/// session would hide it. The fleet's tools use the same role, so the checks run after access is restored.
final class LoginMistakes {

    private static final String ROLE = "ALTER ROLE pgbaton ";

    private LoginMistakes() {}

    static List<Scenario> all() {
        return List.of(
                lockedOut("role-locked", "the agents' role is set to NOLOGIN", "NOLOGIN", "LOGIN"),
                lockedOut(
                        "role-limited",
                        "the connection limit of the agents' role is set to 0",
                        "NOSUPERUSER CONNECTION LIMIT 0",
                        "SUPERUSER CONNECTION LIMIT -1"),
                mistake(
                        "password-changed",
                        "the password of the agents' role is changed without updating the agents",
                        Expectation.noFailover(Duration.ZERO),
                        operator -> restartAgentsWhileLocked(operator, ROLE + "PASSWORD 'another'", password(operator)),
                        operator -> operator.logins().rescue(password(operator))),
                mistake(
                        "database-closed",
                        "the agents' database is closed to connections",
                        Expectation.noFailover(Duration.ZERO),
                        operator -> {
                            operator.logins().closeDatabase();
                            operator.killEveryAgentOnce();
                            operator.logins().reopenDatabase();
                        },
                        operator -> operator.logins().reopenDatabase()),
                mistake(
                        "connections-used-up",
                        "an application exhausts the primary's connections, and its agent crashes",
                        Expectation.noFailover(Duration.ZERO),
                        operator -> {
                            operator.logins().exhaustConnections(operator.primary());
                            operator.killAgent(operator.primary());
                            operator.testbed().hold(Duration.ofSeconds(20), Duration.ofSeconds(12));
                            operator.logins().freeConnections();
                        },
                        operator -> operator.logins().freeConnections()));
    }

    private static Scenario lockedOut(String name, String title, String lock, String unlock) {
        return mistake(
                name,
                title,
                Expectation.noFailover(Duration.ZERO),
                operator -> restartAgentsWhileLocked(operator, ROLE + lock, ROLE + unlock),
                operator -> operator.logins().rescue(ROLE + unlock));
    }

    private static void restartAgentsWhileLocked(OperatorTools operator, String lock, String unlock) {
        operator.logins().createRescueRole();
        operator.testbed().awaitKeeper();
        operator.psql(operator.primary(), lock);
        operator.killEveryAgentOnce();
        forceReaffirmation(operator.testbed());
        operator.logins().rescue(unlock);
    }

    /// Freezes the primary's agent until an election opens. The agent must then take the new term without a login.
    private static void forceReaffirmation(Testbed testbed) {
        Host host = testbed.host(testbed.primary());
        Supplier<Phase> phase = () -> testbed.failover().view(testbed.name()).phase();
        testbed.awaitKafkaLeases();
        host.hang(FaultTarget.AGENT);
        try {
            testbed.poll("an election", () -> phase.get() instanceof Phase.Freezing);
        } finally {
            host.resume();
        }
        testbed.poll("the primary to be reaffirmed", () -> phase.get() instanceof Phase.Steady);
    }

    private static String password(OperatorTools operator) {
        return ROLE + "PASSWORD '" + operator.logins().password() + "'";
    }
}
