package io.pgbaton.cli.security;

import io.pgbaton.authority.SecurityDirectory;
import io.pgbaton.authority.rotation.KeyRotation;
import io.pgbaton.authority.rotation.RotationStep;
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

    @Parameters(
            index = "0",
            paramLabel = "KEY",
            description = "Key to rotate: authority (the CA), decisions, heartbeats or tokens")
    private String key = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "STEP", description = "Step to run: prepare, use or finish")
    private @Nullable String step;

    @Option(
            names = "--now",
            description =
                    "Do not wait until the new key is distributed. Use this for a compromised key; components that lack the new key are cut off for a few minutes")
    private boolean now;

    @Mixin
    private CaDirectoryOptions caDirectory = new CaDirectoryOptions();

    @Mixin
    private ChangeOptions options = new ChangeOptions();

    /// Runs the step under a file lock. Two concurrent runs could otherwise activate a key that was never
    /// distributed.
    @Override
    public ExitCode call(Session session) {
        SecurityDirectory fleet = caDirectory.fleet(session);
        if (step == null || options.isDryRun() || !Files.isDirectory(fleet.path())) {
            return rotate(session, fleet);
        }
        try (FileChannel file = PrivateFile.openLock(fleet.path().resolve("rotation.lock"));
                FileLock lock = file.tryLock()) {
            if (lock != null) {
                return rotate(session, fleet);
            }
        } catch (OverlappingFileLockException _) {
            // This process already holds the lock.
        } catch (IOException e) {
            throw CommandFailed.badConfig("cannot modify " + fleet.path() + ": " + e);
        }
        throw CommandFailed.badConfig(
                "another key rotation command is running: try again when it has finished, and check its progress with `pgbaton security status`");
    }

    private ExitCode rotate(Session session, SecurityDirectory fleet) {
        KeyRotation rotation = KeyRotation.all(fleet, InstantSource.system()).get(key);
        if (rotation == null) {
            throw CommandFailed.badConfig(
                    "unknown key \"" + key + "\": expected authority, decisions, heartbeats or tokens");
        }
        ChangeReport changes = new ChangeReport(session, options);
        if (step == null) {
            String status = rotation.progress().orElse("no rotation is in progress; next: prepare");
            changes.addNextStep(status);
            return changes.finish();
        }
        // Each failover service has its own decision key.
        if (!key.equals("decisions")) {
            fleet.authority().requireCaHost();
        }
        RotationStep requested = switch (step) {
            case "prepare" -> rotation.prepare();
            case "use" -> key.equals("authority") ? new BrokerTrust(fleet).guard(rotation.use()) : rotation.use();
            case "finish" -> rotation.finish();
            default ->
                throw CommandFailed.badConfig(
                        "unknown step \"" + step + "\": expected prepare, use or finish, in that order");
        };
        switch (requested) {
            case RotationStep.Due(String description, Runnable action) ->
                applyStep(session, changes, description, action);
            case RotationStep.Done(String description) -> changes.skip("nothing to do: " + description);
            case RotationStep.OutOfOrder(String description) -> throw CommandFailed.badConfig(description);
            case RotationStep.TooEarly(String description, Runnable action) -> {
                if (!now) {
                    throw CommandFailed.badConfig(description + " (use --now to skip the wait)");
                }
                applyStep(session, changes, "skip the wait, although " + description, action);
            }
        }
        if (!options.isDryRun()) {
            rotation.progress().ifPresent(changes::addNextStep);
        }
        return changes.finish();
    }

    private void applyStep(Session session, ChangeReport changes, String description, Runnable action) {
        changes.apply(description, () -> {
            action.run();
            caDirectory
                    .operator(session)
                    .record(
                            EventKind.KEY_ROTATED,
                            ClusterId.FLEET,
                            " ran step " + step + " of the " + key + " key rotation: " + description,
                            Map.of("key", key, "step", String.valueOf(step)));
        });
    }
}
