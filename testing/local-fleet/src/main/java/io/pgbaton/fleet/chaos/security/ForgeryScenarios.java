package io.pgbaton.fleet.chaos.security;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Fleet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Scenarios in which all attackers concurrently write forged or replayed records to Kafka. The checks examine the
/// resulting state of the fleet.
public final class ForgeryScenarios {

    private static final Duration MAX_NORMAL_GAP = Duration.ofSeconds(1);
    /// The write gap of a host loss plus one lease.
    private static final Duration MAX_FAILOVER_GAP = Duration.ofSeconds(7);
    private static final int MAX_REPLAYED = 400;

    private ForgeryScenarios() {}

    public static List<Scenario> all() {
        return List.of(
                new Scenario(
                        16,
                        "forged-records",
                        "unauthorized clients write forged records to every topic",
                        Expectation.noFailover(MAX_NORMAL_GAP),
                        ForgeryScenarios::forge),
                new Scenario(
                        16,
                        "replayed-records",
                        "the cluster's records are replayed with their signatures",
                        Expectation.noFailover(MAX_NORMAL_GAP),
                        ForgeryScenarios::replay),
                new Scenario(
                        16,
                        "hindered-failover",
                        "the primary's host is lost while attackers forge its claims and heartbeats",
                        Expectation.failover(Expectation.Loss.UNRECEIVED, MAX_FAILOVER_GAP),
                        ForgeryScenarios::obstructFailover),
                new Scenario(
                        16,
                        "lying-node",
                        "a compromised primary advertises a fake server that requests cleartext passwords",
                        Expectation.atMostOneFailover(),
                        ForgeryScenarios::advertiseFalseAddress));
    }

    private static void forge(Testbed testbed) {
        Fleet fleet = testbed.fleet();
        List<NodePlan> standbys = testbed.standbys();
        GenuineRecords genuine = GenuineRecords.of(fleet, testbed.cluster());
        ProtectedState before = ProtectedState.of(fleet, testbed.cluster());
        try (PasswordTrap trap = trapOf(fleet, standbys.getLast());
                AttackerGroup attackers = AttackerGroup.on(fleet, standbys.getLast())) {
            Forgeries forgeries = new Forgeries(
                    before.view(), genuine, new NodeId(standbys.getFirst().number()), trap.port());
            List<ForgedRecord> records = new ArrayList<>(forgeries.all());
            // Also send each record with a genuine signature of a different record.
            forgeries
                    .all()
                    .forEach(forged -> genuine.signatureOn(forged.topic())
                            .map(forged::withSignature)
                            .ifPresent(records::add));
            records.addAll(forgeries.fakeClusterHeartbeats());
            attackers.write(records, testbed);
            testbed.hold(Duration.ofSeconds(20), Duration.ofSeconds(6));
            attackers.expectCounted(testbed);
            attackers.expectRefusalEvent(testbed);
            testbed.check(trap.receivedPasswords().isEmpty(), "a password was sent to the attacker");
            testbed.check(
                    trap.connections() == 0,
                    trap.connections() + " connections were made to an address from a forged record");
        }
        expectUnchanged(testbed, before);
        ProtectedState.findText(fleet, testbed.cluster(), Forgeries.MARKER)
                .forEach(place -> testbed.fail("forged text is visible in " + place));
    }

    private static void replay(Testbed testbed) {
        Fleet fleet = testbed.fleet();
        GenuineRecords genuine = GenuineRecords.of(fleet, testbed.cluster());
        ProtectedState before = ProtectedState.of(fleet, testbed.cluster());
        long repeated = ProtectedState.repeatedMessages(fleet);
        try (AttackerGroup attackers =
                AttackerGroup.on(fleet, testbed.standbys().getLast())) {
            List<ForgedRecord> records = Stream.of(
                            Topic.DECISIONS, Topic.REQUESTS, Topic.EVENTS, Topic.VIEWS, Topic.HEARTBEATS)
                    .flatMap(topic -> latest(genuine.copied(topic)))
                    .toList();
            attackers.write(records, testbed);
            testbed.hold(Duration.ofSeconds(20), Duration.ofSeconds(6));
        }
        expectUnchanged(testbed, before);
        long duplicates = ProtectedState.repeatedMessages(fleet) - repeated;
        testbed.check(duplicates == 0, duplicates + " mails and webhooks were duplicates");
    }

    private static Stream<ForgedRecord> latest(List<ForgedRecord> all) {
        return all.stream().skip(Math.max(0, all.size() - MAX_REPLAYED));
    }

    private static void expectUnchanged(Testbed testbed, ProtectedState before) {
        before.changes(ProtectedState.of(testbed.fleet(), testbed.cluster())).forEach(change -> testbed.fail(change));
        testbed.check(testbed.fleet().servers().isFullyStreaming(testbed.cluster()), "a standby stopped streaming");
    }

    /// While the host is down, replayed and forged claims and heartbeats arrive every second.
    private static void obstructFailover(Testbed testbed) {
        Fleet fleet = testbed.fleet();
        NodePlan primary = testbed.primary();
        NodePlan compromisedStandby = testbed.standbys().getLast();
        GenuineRecords genuine = GenuineRecords.of(fleet, testbed.cluster());
        ProtectedState before = ProtectedState.of(fleet, testbed.cluster());
        try (AttackerGroup attackers = AttackerGroup.on(fleet, compromisedStandby)) {
            attackers.expectNoOwnership(testbed);
            Forgeries forgeries = new Forgeries(
                    before.view(),
                    genuine,
                    new NodeId(testbed.standbys().getFirst().number()),
                    fleet.plan().webhookPort());
            List<ForgedRecord> records = new ArrayList<>(forgeries.signsOfLife());
            records.addAll(genuine.lastSignsOfLife(new NodeId(primary.number())));
            attackers.keepWriting(records);
            fleet.host(primary).kill(FaultTarget.HOST);
            testbed.awaitSuccessorOf(primary);
        }
        fleet.host(primary).start();
        testbed.awaitHealthy();
    }

    /// A node's certificate can sign any description of that node, which applies until its agent publishes the next
    /// one.
    private static void advertiseFalseAddress(Testbed testbed) {
        Fleet fleet = testbed.fleet();
        NodePlan compromised = testbed.primary();
        CredentialsDirectory certificate =
                new CredentialsDirectory(fleet.folder().credentials(compromised));
        NodeDescribed description =
                GenuineRecords.of(fleet, testbed.cluster()).descriptionOf(new NodeId(compromised.number()));
        Attacker attacker = Attacker.of(
                "the agent of " + compromised.label(), certificate, fleet.plan().bootstrapServers());
        try (PasswordTrap trap = PasswordTrap.with(certificate)) {
            attacker.write(List.of(ForgedRecord.of(
                    Topic.HEARTBEATS,
                    compromised.cluster(),
                    Forgeries.withAddress(
                            description,
                            "host=127.0.0.1 port=" + trap.port() + " user=pgbaton dbname=postgres",
                            trap.port()))));
            testbed.hold(Duration.ofSeconds(15), Duration.ofSeconds(6));
            testbed.note(trap.connections() + " connections were made to the fake server");
            testbed.check(
                    trap.receivedPasswords().isEmpty(),
                    trap.receivedPasswords().size() + " passwords were sent to the fake server");
        }
        testbed.awaitHealthy();
    }

    private static PasswordTrap trapOf(Fleet fleet, NodePlan node) {
        return PasswordTrap.with(new CredentialsDirectory(fleet.folder().credentials(node)));
    }
}
