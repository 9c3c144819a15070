package io.pgbaton.fleet.chaos.hostile;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.credentials.CredentialsFolder;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.attack.Attacker;
import io.pgbaton.fleet.chaos.attack.ForgedRecord;
import io.pgbaton.fleet.chaos.attack.Forgeries;
import io.pgbaton.fleet.chaos.attack.GenuineRecords;
import io.pgbaton.fleet.chaos.attack.PasswordTrap;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Fleet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Scenarios in which all attackers concurrently write forged or replayed records to Kafka. The checks examine the
/// resulting state of the fleet.
public final class HostileBus {

    private static final Duration NO_GAP = Duration.ofSeconds(1);
    /// The write gap of a host loss plus one lease.
    private static final Duration HINDERED = Duration.ofSeconds(7);
    private static final int LATEST = 400;

    private HostileBus() {}

    public static List<HostileScene> scenes() {
        return List.of(
                new HostileScene(
                        "forged-records",
                        "unauthorized clients write forged records to every topic",
                        Expectation.noFailover(NO_GAP),
                        HostileBus::forge),
                new HostileScene(
                        "replayed-records",
                        "the cluster's records are replayed with their signatures",
                        Expectation.noFailover(NO_GAP),
                        HostileBus::replay),
                new HostileScene(
                        "hindered-failover",
                        "the primary's host is lost while attackers forge its claims and heartbeats",
                        Expectation.failover(Expectation.Loss.UNRECEIVED, HINDERED),
                        HostileBus::hinder),
                new HostileScene(
                        "lying-node",
                        "a compromised primary advertises a fake server that requests cleartext passwords",
                        Expectation.atMostOneFailover(),
                        HostileBus::lie));
    }

    private static void forge(AttackedFleet attacked) {
        Fleet fleet = attacked.fleet();
        List<NodePlan> standbys = attacked.standbys();
        GenuineRecords genuine = GenuineRecords.of(fleet, attacked.cluster());
        FleetEvidence before = FleetEvidence.of(fleet, attacked.cluster());
        try (PasswordTrap trap = trapOf(fleet, standbys.getLast());
                AttackersAtOnce attackers = AttackersAtOnce.on(fleet, standbys.getLast())) {
            Forgeries forgeries = new Forgeries(
                    before.view(), genuine, new NodeId(standbys.getFirst().number()), trap.port());
            List<ForgedRecord> records = new ArrayList<>(forgeries.all());
            // Also send each record with a genuine signature of a different record.
            forgeries
                    .all()
                    .forEach(forged -> genuine.signatureOn(forged.topic())
                            .map(forged::signedBy)
                            .ifPresent(records::add));
            records.addAll(forgeries.invented());
            attackers.write(records, attacked);
            attacked.hold(Duration.ofSeconds(20), Duration.ofSeconds(6));
            attackers.expectCounted(attacked);
            attackers.expectTold(attacked);
            attacked.expect(trap.caught().isEmpty(), "a password was sent to the attacker");
            attacked.expect(trap.visits() == 0, trap.visits() + " connections were made to an address from a forged record");
        }
        judge(attacked, before);
        FleetEvidence.telling(fleet, attacked.cluster(), Forgeries.MARK)
                .forEach(place -> attacked.expect(false, "forged text is visible in " + place));
    }

    private static void replay(AttackedFleet attacked) {
        Fleet fleet = attacked.fleet();
        GenuineRecords genuine = GenuineRecords.of(fleet, attacked.cluster());
        FleetEvidence before = FleetEvidence.of(fleet, attacked.cluster());
        long repeated = FleetEvidence.repeatedMessages(fleet);
        try (AttackersAtOnce attackers =
                AttackersAtOnce.on(fleet, attacked.standbys().getLast())) {
            List<ForgedRecord> records = Stream.of(
                            Topic.DECISIONS, Topic.REQUESTS, Topic.EVENTS, Topic.VIEWS, Topic.HEARTBEATS)
                    .flatMap(topic -> latest(genuine.copied(topic)))
                    .toList();
            attackers.write(records, attacked);
            attacked.hold(Duration.ofSeconds(20), Duration.ofSeconds(6));
        }
        judge(attacked, before);
        long told = FleetEvidence.repeatedMessages(fleet) - repeated;
        attacked.expect(told == 0, told + " mails and webhooks were duplicates");
    }

    private static Stream<ForgedRecord> latest(List<ForgedRecord> all) {
        return all.stream().skip(Math.max(0, all.size() - LATEST));
    }

    private static void judge(AttackedFleet attacked, FleetEvidence before) {
        before.changes(FleetEvidence.of(attacked.fleet(), attacked.cluster()))
                .forEach(change -> attacked.expect(false, change));
        attacked.expect(attacked.fleet().servers().isWhole(attacked.cluster()), "a standby stopped streaming");
    }

    /// While the host is down, replayed and forged claims and heartbeats arrive every second.
    private static void hinder(AttackedFleet attacked) {
        attacked.failover().rearm(attacked.cluster());
        Fleet fleet = attacked.fleet();
        NodePlan primary = attacked.primary();
        NodePlan accomplice = attacked.standbys().getLast();
        GenuineRecords genuine = GenuineRecords.of(fleet, attacked.cluster());
        FleetEvidence before = FleetEvidence.of(fleet, attacked.cluster());
        try (AttackersAtOnce attackers = AttackersAtOnce.on(fleet, accomplice)) {
            attackers.expectNoOwnership(attacked);
            Forgeries forgeries = new Forgeries(
                    before.view(),
                    genuine,
                    new NodeId(attacked.standbys().getFirst().number()),
                    fleet.plan().webhookPort());
            List<ForgedRecord> records = new ArrayList<>(forgeries.signsOfLife());
            records.addAll(genuine.lastSignsOfLife(new NodeId(primary.number())));
            attackers.keepWriting(records);
            fleet.host(primary).kill(FaultTarget.HOST);
            attacked.awaitWritesElsewhere(primary);
        }
        fleet.host(primary).start();
        attacked.awaitWhole();
    }

    /// A node's certificate can sign any description of that node, which applies until its agent publishes the next
    /// one.
    private static void lie(AttackedFleet attacked) {
        attacked.failover().rearm(attacked.cluster());
        Fleet fleet = attacked.fleet();
        NodePlan liar = attacked.primary();
        CredentialsFolder certificate = new CredentialsFolder(fleet.folder().credentials(liar));
        NodeDescribed truth = GenuineRecords.of(fleet, attacked.cluster()).descriptionOf(new NodeId(liar.number()));
        Attacker attacker = Attacker.of(
                "the agent of " + liar.label(), certificate, fleet.plan().bootstrapServers());
        try (PasswordTrap trap = PasswordTrap.with(certificate)) {
            attacker.write(List.of(ForgedRecord.of(
                    Topic.HEARTBEATS,
                    liar.cluster(),
                    Forgeries.moved(
                            truth,
                            "host=127.0.0.1 port=" + trap.port() + " user=pgbaton dbname=postgres",
                            trap.port()))));
            attacked.hold(Duration.ofSeconds(15), Duration.ofSeconds(6));
            attacked.note(trap.visits() + " connections were made to the fake server");
            attacked.expect(trap.caught().isEmpty(), trap.caught().size() + " passwords were sent to the fake server");
        }
        attacked.awaitWhole();
    }

    private static PasswordTrap trapOf(Fleet fleet, NodePlan node) {
        return PasswordTrap.with(new CredentialsFolder(fleet.folder().credentials(node)));
    }
}
