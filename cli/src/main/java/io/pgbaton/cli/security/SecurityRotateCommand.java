package io.pgbaton.cli.security;

import io.pgbaton.authority.AuthorityJournal;
import io.pgbaton.authority.SecurityFolder;
import io.pgbaton.authority.rotation.AuthorityRotation;
import io.pgbaton.authority.rotation.DecisionRotation;
import io.pgbaton.authority.rotation.HeartbeatRotation;
import io.pgbaton.authority.rotation.KeyRotation;
import io.pgbaton.authority.rotation.RotationStep;
import io.pgbaton.authority.rotation.TokenRotation;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.PrivateFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton security rotate`: replaces a key in three steps, without downtime.
@Command(
        name = "rotate",
        description = {
            "Rotates a key without downtime, in three steps: `prepare` creates and distributes the new key, `use` starts signing with it, and `finish` revokes the old key. Each step is safe to repeat, and is refused if you run it too early. No step causes a failover.",
            "Without STEP, it shows the state of the rotation."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton security rotate authority prepare",
            "  pgbaton security rotate decisions use",
            "  pgbaton security rotate decisions finish    If the key is compromised, run right after use",
            "  pgbaton security rotate heartbeats"
        })
public final class SecurityRotateCommand implements Verb {

    private final Session session;

    @Parameters(index = "0", paramLabel = "KEY", description = "Key to rotate: authority (the CA), decisions, heartbeats or tokens")
    private String key = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "STEP", description = "Step to run: prepare, use or finish")
    private @Nullable String step;

    @Option(
            names = "--now",
            description =
                    "Do not wait until the new key is distributed. Use this for a compromised key; components that lack the new key are cut off for a few minutes")
    private boolean now;

    @Mixin
    private FleetOptions files = new FleetOptions();

    @Mixin
    private ChangeOptions options = new ChangeOptions();

    public SecurityRotateCommand(Session session) {
        this.session = session;
    }

    /// Runs the step under a file lock. Two concurrent runs could otherwise activate a key that was never
    /// distributed.
    @Override
    public ExitCode call() {
        SecurityFolder fleet = files.fleet(session);
        if (step == null || options.isDryRun() || !Files.isDirectory(fleet.path())) {
            return call(fleet);
        }
        try (FileChannel file = PrivateFile.openLock(fleet.path().resolve("rotation.lock"));
                FileLock lock = file.tryLock()) {
            if (lock != null) {
                return call(fleet);
            }
        } catch (OverlappingFileLockException _) {
            // This process already holds the lock.
        } catch (IOException e) {
            throw CommandFailed.badConfig("cannot modify " + fleet.path() + ": " + e);
        }
        throw CommandFailed.badConfig("another key rotation command is running: try again when it has finished, and check its progress with `pgbaton security status`");
    }

    private ExitCode call(SecurityFolder fleet) {
        KeyRotation rotation = rotation(fleet);
        Changes changes = new Changes(session, options);
        if (step == null) {
            String stands = rotation.underWay().orElse("no rotation is in progress; next: prepare");
            changes.then(stands);
            return changes.end();
        }
        RotationStep wanted = switch (step) {
            case "prepare" -> rotation.prepare();
            case "use" -> rotation.use();
            case "finish" -> rotation.finish();
            default ->
                throw CommandFailed.badConfig(
                        "unknown step \"" + step + "\": expected prepare, use or finish, in that order");
        };
        switch (wanted) {
            case RotationStep.Due(String says, Runnable deed) -> carryOut(changes, says, deed);
            case RotationStep.Done(String says) -> changes.skip("nothing to do: " + says);
            case RotationStep.OutOfOrder(String says) -> throw CommandFailed.badConfig(says);
            case RotationStep.TooEarly(String says, Runnable deed) -> {
                if (!now) {
                    throw CommandFailed.badConfig(says + " (use --now to skip the wait)");
                }
                carryOut(changes, "skip the wait, although " + says, deed);
            }
        }
        if (!options.isDryRun()) {
            rotation.underWay().ifPresent(changes::then);
        }
        return changes.end();
    }

    private KeyRotation rotation(SecurityFolder fleet) {
        InstantSource clock = InstantSource.system();
        return switch (key) {
            case "authority" -> new AuthorityRotation(fleet, clock);
            case "decisions" -> new DecisionRotation(fleet, clock);
            case "heartbeats" -> new HeartbeatRotation(fleet, clock);
            case "tokens" -> new TokenRotation(fleet, clock);
            default ->
                throw CommandFailed.badConfig(
                        "unknown key \"" + key + "\": expected authority, decisions, heartbeats or tokens");
        };
    }

    private void carryOut(Changes changes, String says, Runnable deed) {
        changes.make(says, () -> {
            deed.run();
            new AuthorityJournal(files.fleet(session).authority(), InstantSource.system())
                    .add(
                            EventKind.KEY_ROTATED,
                            ClusterId.FLEET,
                            session.operator() + " ran step " + step + " of the " + key + " key rotation: " + says,
                            Map.of("principal", session.operator(), "key", key, "step", String.valueOf(step)));
        });
    }
}
