package io.pgbaton.fleet.chaos.hostile;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.ask.CliProcess;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetComponent;
import java.time.Duration;
import java.util.List;

/// The keys of a fleet are replaced while clients write, as docs/security.md says: nobody fails over.
final class RotationScenes {

    private static final Duration NO_GAP = Duration.ofSeconds(1);
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    /// Everybody looks at its files once a second.
    private static final Duration SEEN = Duration.ofSeconds(3);

    private RotationScenes() {}

    static List<HostileScene> all() {
        return List.of(
                new HostileScene(
                        "keys-replaced",
                        "new keys for decisions, heartbeats and the primary's agent, one after the other",
                        Expectation.noFailover(NO_GAP),
                        RotationScenes::replaceKeys),
                new HostileScene(
                        "authority-replaced",
                        "another authority, and new certificates of it for everybody, until the old one counts no more",
                        Expectation.noFailover(NO_GAP),
                        RotationScenes::replaceAuthority));
    }

    private static void replaceKeys(AttackedFleet attacked) {
        type(attacked, "rotate", "decisions", "use");
        type(attacked, "rotate", "decisions", "finish");
        type(attacked, "rotate", "heartbeats", "prepare");
        type(attacked, "rotate", "heartbeats", "use", "--now");
        type(attacked, "rotate", "heartbeats", "finish", "--now");
        type(
                attacked,
                "renew",
                attacked.fleet()
                        .folder()
                        .credentials(attacked.primary())
                        .getFileName()
                        .toString(),
                "--now");
        attacked.hold(Duration.ofSeconds(20), Duration.ofSeconds(6));
    }

    private static void replaceAuthority(AttackedFleet attacked) {
        type(attacked, "rotate", "authority", "prepare");
        type(attacked, "rotate", "authority", "use", "--now");
        type(attacked, "renew", "--now");
        // no agent is beside these: they read their certificates when they are told to, or started
        attacked.fleet().servers().execute(attacked.fleet().plan().history(), "postgres", List.of("SELECT pg_reload_conf()"));
        FleetComponent broker = FleetComponent.named(attacked.fleet(), Fleet.brokerName(1))
                .orElseThrow(() -> new FleetException("this fleet has no broker"));
        broker.kill();
        broker.start();
        attacked.await("the failover service, ready again", attacked.failover()::isReady);
        type(attacked, "rotate", "authority", "finish", "--now");
        attacked.hold(Duration.ofSeconds(20), Duration.ofSeconds(6));
    }

    /// `pgbaton security …`, as an operator types it.
    private static void type(AttackedFleet attacked, String... words) {
        String[] all = new String[words.length + 1];
        all[0] = "security";
        System.arraycopy(words, 0, all, 1, words.length);
        CliProcess.Ended ended = CliProcess.type(attacked.fleet().folder(), all).awaitEnd(PATIENCE);
        attacked.note(String.join(" ", all) + ": " + ended);
        attacked.expect(ended.status() == 0, String.join(" ", all) + ": " + ended);
        attacked.hold(SEEN, SEEN);
    }
}
