package io.pgbaton.authority.rotation;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.SecurityDirectory;
import io.pgbaton.credentials.HeartbeatKeys;
import io.pgbaton.credentials.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.Optional;

/// Rotates the master keys from which the nodes' heartbeat keys are derived. In every key file, the new key is
/// first the second entry, then the first, and finally the only one.
public record HeartbeatRotation(SecurityDirectory fleet, InstantSource clock) implements KeyRotation {

    private CaDirectory files() {
        return fleet.authority();
    }

    private boolean isPrepared() {
        return Files.exists(files().nextHeartbeatKeys());
    }

    private HeartbeatKeys currentKeys() {
        return HeartbeatKeys.read(files().heartbeatKeys());
    }

    @Override
    public RotationStep prepare() {
        if (isPrepared() && currentKeys().isRotating()) {
            return new RotationStep.Done("the new heartbeat key exists and is being distributed to all components");
        }
        return currentKeys().isRotating()
                ? new RotationStep.OutOfOrder("the previous heartbeat key rotation is not finished: "
                        + "run `pgbaton security rotate heartbeats finish` first")
                : new RotationStep.Due(
                        "create a new heartbeat key, which is not used for signing yet", KeyRotation.unchecked(() -> {
                            HeartbeatKeys next = HeartbeatKeys.create();
                            PrivateFile.write(files().nextHeartbeatKeys(), next.format());
                            distribute(currentKeys().followedBy(next));
                        }));
    }

    @Override
    public RotationStep use() {
        if (!isPrepared() || !currentKeys().isRotating()) {
            return currentKeys().isRotating()
                    ? new RotationStep.Done("heartbeats are signed with the new key")
                    : new RotationStep.OutOfOrder("there is no new heartbeat key yet: "
                            + "run `pgbaton security rotate heartbeats prepare` first");
        }
        return KeyRotation.notBefore(
                KeyRotation.propagatedAt(files().nextHeartbeatKeys()),
                clock.instant(),
                "sign heartbeats with the new key; agents switch within minutes",
                KeyRotation.unchecked(() -> {
                    // the old keys are normally first, but they are last after an interrupted attempt
                    HeartbeatKeys next = HeartbeatKeys.read(files().nextHeartbeatKeys());
                    distribute(next.followedBy(currentKeys().without(next)));
                    Files.delete(files().nextHeartbeatKeys());
                }));
    }

    @Override
    public RotationStep finish() {
        if (isPrepared()) {
            return new RotationStep.OutOfOrder(
                    "the new heartbeat key is not in use yet: " + "run `pgbaton security rotate heartbeats use` first");
        }
        return currentKeys().isRotating()
                ? KeyRotation.notBefore(
                        KeyRotation.propagatedAt(files().heartbeatKeys()),
                        clock.instant(),
                        "stop accepting the old heartbeat key",
                        KeyRotation.unchecked(() -> distribute(currentKeys().first())))
                : new RotationStep.Done("only one heartbeat key is valid");
    }

    private void distribute(HeartbeatKeys keys) throws IOException {
        PrivateFile.write(files().heartbeatKeys(), keys.format());
        fleet.refreshComponents();
    }

    @Override
    public Optional<String> progress() {
        return isPrepared()
                ? Optional.of("the new key is being distributed; next: use")
                : currentKeys().isRotating()
                        ? Optional.of("heartbeats are signed with the new key; next: finish")
                        : Optional.empty();
    }
}
