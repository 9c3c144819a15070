package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.CliProcess;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.client.PgBouncer;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.FleetComponent;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Scenarios in which one step of a switchover requested on the CLI fails. In every case, one primary must accept
/// writes before the fault is removed, and the CLI must report the actual outcome: success if another node is
/// primary, and failure with a reason if the primary is unchanged.
final class SwitchoverScenarios {

    /// Covers the slowest shutdown of a primary, the remaining steps, and the restart of a single failover service.
    private static final Duration MAX_GAP = Duration.ofSeconds(20);

    /// Longer than the CLI's own timeout.
    private static final Duration CLI_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration RESTART_DELAY = Duration.ofSeconds(2);
    private static final String ROLLED_BACK = "exit 18: .*primary.*";
    private static final String COMPLETED =
            "exit (0: done in .*: n\\d is primary of orders, .*|22: .* is primary now: .*)";

    private SwitchoverScenarios() {}

    /// Returns the scenarios without PgBouncer, in the order of the steps that they interrupt.
    static List<Scenario> all() {
        return Stream.of(whileStopping(), whileElecting(), whilePromoting(), afterwards())
                .flatMap(List::stream)
                .toList();
    }

    /// Returns the scenarios that require PgBouncer.
    static List<Scenario> withPooler() {
        return List.of(
                scenario(
                        "pooler-busy", "a transaction stays open in PgBouncer", Expectation.Handovers.NONE, testbed -> {
                            try (PgBouncer pooler =
                                            PgBouncer.startOn(testbed.fleet(), SwitchoverStep.sibling(testbed));
                                    Connection client = pooler.connect();
                                    Statement statement = client.createStatement()) {
                                client.setAutoCommit(false);
                                statement.execute("SELECT txid_current()");
                                String output = checkExitStatus(testbed, startSwitchover(testbed));
                                testbed.check(
                                        output.contains("stays primary: the PgBouncer of"),
                                        "the CLI did not report PgBouncer as the cause");
                                client.commit();
                            } catch (SQLException e) {
                                throw new FleetException(
                                        "The open transaction in PgBouncer was aborted: " + e.getMessage(), e);
                            }
                        }),
                pooler("pooler-killed", "PgBouncer is killed at the start", PgBouncer::kill),
                pooler("pooler-frozen", "PgBouncer is frozen at the start", PgBouncer::hang));
    }

    private static List<Scenario> whileStopping() {
        return List.of(
                faultAt(
                        SwitchoverStep.STOPPING,
                        "agent-killed",
                        "the primary's agent is killed",
                        testbed -> testbed.host(testbed.primary()).kill(FaultTarget.AGENT)),
                faultAt(
                        SwitchoverStep.STOPPING,
                        "agent-frozen",
                        "the primary's agent is frozen",
                        testbed -> testbed.host(testbed.primary()).hang(FaultTarget.AGENT)),
                faultAt(
                        SwitchoverStep.STOPPING,
                        "server-killed",
                        "the primary's postmaster is killed",
                        testbed -> testbed.host(testbed.primary()).kill(FaultTarget.POSTMASTER)),
                faultAt(
                        SwitchoverStep.STOPPING,
                        "server-frozen",
                        "the primary's server is frozen",
                        testbed -> testbed.host(testbed.primary()).hang(FaultTarget.POSTGRES)),
                faultAt(
                        SwitchoverStep.STOPPING,
                        "host-gone",
                        "the primary's host loses power",
                        Expectation.failover(Expectation.Loss.UNRECEIVED, MAX_GAP),
                        testbed -> testbed.powerOff(testbed.primary())),
                hostLossAt(
                        SwitchoverStep.STOPPING,
                        "host-cut-off",
                        "the primary's host is cut off",
                        testbed -> testbed.partitions().isolate(testbed.netHost(testbed.primary()))),
                faultAt(
                        SwitchoverStep.STOPPING,
                        "target-gone",
                        "the target's host loses power",
                        testbed -> testbed.powerOff(SwitchoverStep.target(testbed))),
                faultAt(
                        SwitchoverStep.STOPPING,
                        "service-killed",
                        "the failover service is killed and restarted",
                        SwitchoverScenarios::restartService),
                faultAt(
                        SwitchoverStep.STOPPING,
                        "kafka-gone",
                        "Kafka is killed and restarted",
                        SwitchoverScenarios::restartKafka),
                scenario("stopping-console-killed", "the CLI is killed", Expectation.Handovers.ONE, testbed -> {
                    AtomicReference<CliProcess> cli = new AtomicReference<>();
                    SwitchoverStep.STOPPING.inject(
                            testbed,
                            () -> cli.set(startSwitchover(testbed)),
                            _ -> Objects.requireNonNull(cli.get()).kill());
                    testbed.awaitSuccessorOf(testbed.primary());
                }));
    }

    private static List<Scenario> whileElecting() {
        return List.of(
                faultAt(
                        SwitchoverStep.ELECTING,
                        "target-killed",
                        "the target's postmaster is killed",
                        testbed -> testbed.host(SwitchoverStep.target(testbed)).kill(FaultTarget.POSTMASTER)),
                faultAt(
                        SwitchoverStep.ELECTING,
                        "target-gone",
                        "the target's host loses power",
                        testbed -> testbed.powerOff(SwitchoverStep.target(testbed))),
                faultAt(
                        SwitchoverStep.ELECTING,
                        "old-primary-gone",
                        "the old primary's host loses power",
                        Expectation.failover(Expectation.Loss.UNRECEIVED, MAX_GAP),
                        testbed -> testbed.powerOff(testbed.primary())),
                faultAt(
                        SwitchoverStep.ELECTING,
                        "service-killed",
                        "the failover service is killed and restarted",
                        SwitchoverScenarios::restartService),
                faultAt(
                        SwitchoverStep.ELECTING,
                        "kafka-gone",
                        "Kafka is killed and restarted",
                        SwitchoverScenarios::restartKafka));
    }

    private static List<Scenario> whilePromoting() {
        return List.of(
                faultAt(
                        SwitchoverStep.PROMOTING,
                        "target-killed",
                        "the target's postmaster is killed",
                        testbed -> testbed.host(SwitchoverStep.target(testbed)).kill(FaultTarget.POSTMASTER)),
                faultAt(
                        SwitchoverStep.PROMOTING,
                        "agent-killed",
                        "the target's agent is killed",
                        testbed -> testbed.host(SwitchoverStep.target(testbed)).kill(FaultTarget.AGENT)),
                hostLossAt(
                        SwitchoverStep.PROMOTING,
                        "target-gone",
                        "the target's host loses power",
                        testbed -> testbed.powerOff(SwitchoverStep.target(testbed))),
                faultAt(
                        SwitchoverStep.PROMOTING,
                        "sibling-gone",
                        "the other standby's host loses power",
                        testbed -> testbed.powerOff(SwitchoverStep.sibling(testbed))),
                faultAt(
                        SwitchoverStep.PROMOTING,
                        "service-killed",
                        "the failover service is killed and restarted",
                        SwitchoverScenarios::restartService),
                faultAt(
                        SwitchoverStep.PROMOTING,
                        "kafka-gone",
                        "Kafka is killed and restarted",
                        SwitchoverScenarios::restartKafka));
    }

    private static List<Scenario> afterwards() {
        return List.of(faultAt(
                SwitchoverStep.RETURNING,
                "agent-killed",
                "the old primary's agent is killed",
                Expectation.failover(Expectation.Loss.NONE, MAX_GAP),
                testbed -> testbed.host(testbed.primary()).kill(FaultTarget.AGENT)));
    }

    private static Scenario faultAt(SwitchoverStep step, String name, String title, Consumer<Testbed> fault) {
        return faultAt(step, name, title, eitherPrimary(Expectation.Loss.NONE), fault);
    }

    /// The result depends on a race with the fault. The old primary may be chosen if the target is late.
    private static Expectation eitherPrimary(Expectation.Loss loss) {
        return new Expectation(Expectation.Handovers.ANY, loss, MAX_GAP, Duration.ZERO);
    }

    /// Allows the loss of rows that no standby had received when the host failed.
    private static Scenario hostLossAt(SwitchoverStep step, String name, String title, Consumer<Testbed> fault) {
        return faultAt(step, name, title, eitherPrimary(Expectation.Loss.UNRECEIVED), fault);
    }

    private static Scenario faultAt(
            SwitchoverStep step, String name, String title, Expectation expectation, Consumer<Testbed> fault) {
        return scenario(step.name().toLowerCase(Locale.ROOT) + "-" + name, title, expectation, testbed -> {
            AtomicReference<CliProcess> cli = new AtomicReference<>();
            step.inject(testbed, () -> cli.set(startSwitchover(testbed)), fault);
            checkExitStatus(testbed, Objects.requireNonNull(cli.get()));
        });
    }

    private static Scenario pooler(String name, String title, Consumer<PgBouncer> fault) {
        return scenario(name, title, Expectation.Handovers.AT_MOST_ONE, testbed -> {
            try (PgBouncer pooler = PgBouncer.startOn(testbed.fleet(), SwitchoverStep.sibling(testbed))) {
                AtomicReference<CliProcess> cli = new AtomicReference<>();
                testbed.kafka().awaitPhase(Phase.Stopping.class, () -> cli.set(startSwitchover(testbed)));
                fault.accept(pooler);
                checkExitStatus(testbed, Objects.requireNonNull(cli.get()));
            }
        });
    }

    private static Scenario scenario(
            String name, String title, Expectation.Handovers handovers, Scenario.Script script) {
        return scenario(name, title, new Expectation(handovers, Expectation.Loss.NONE, MAX_GAP, Duration.ZERO), script);
    }

    private static Scenario scenario(String name, String title, Expectation expectation, Scenario.Script script) {
        return new Scenario(0, "switchover-" + name, title, expectation, script);
    }

    static CliProcess startSwitchover(Testbed testbed) {
        return CliProcess.start(
                testbed.fleet().folder(),
                "standby",
                "switchover",
                "--cluster",
                testbed.name(),
                "--to",
                SwitchoverStep.target(testbed).name());
    }

    private static void restartService(Testbed testbed) {
        restart(testbed, testbed.service());
    }

    private static void restartKafka(Testbed testbed) {
        restart(testbed, testbed.brokers().getFirst());
    }

    private static void restart(Testbed testbed, FleetComponent component) {
        component.kill();
        testbed.hold(RESTART_DELAY);
        component.start();
    }

    /// Compares the CLI's exit status and output with the cluster's state while the fault is still active. Returns
    /// the last line of the output.
    static String checkExitStatus(Testbed testbed, CliProcess cli) {
        CliProcess.Result result = cli.awaitExit(CLI_TIMEOUT);
        testbed.note(result.toString());
        testbed.awaitWrites();
        boolean changed = !testbed.primary().equals(testbed.currentPrimary());
        testbed.check(
                result.toString().matches(changed ? COMPLETED : ROLLED_BACK),
                "the CLI reported \"" + result + "\", but the primary has " + (changed ? "changed" : "not changed"));
        if (!changed) {
            testbed.forbidHandover();
        }
        return result.lastLine();
    }
}
