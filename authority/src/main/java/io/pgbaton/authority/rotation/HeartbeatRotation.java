package io.pgbaton.authority.rotation;

import io.pgbaton.authority.AuthorityFolder;
import io.pgbaton.authority.SecurityFolder;
import io.pgbaton.credentials.HeartbeatKeys;
import io.pgbaton.credentials.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;

/// Rotates the master keys from which the nodes' heartbeat keys are derived. In every key file, the new key is
/// first the second entry, then the first, and finally the only one.
public record HeartbeatRotation(SecurityFolder fleet, InstantSource clock) implements KeyRotation {

    private AuthorityFolder files() {
        return fleet.authority();
    }

    private boolean isPrepared() {
        return Files.exists(files().nextHeartbeatKeys());
    }

    private HeartbeatKeys present() {
        return HeartbeatKeys.read(files().heartbeatKeys());
    }

    @Override
    public RotationStep prepare() {
        if (isPrepared() && present().areSeveral()) {
            return new RotationStep.Done("the new heartbeat key exists and is being distributed to all components");
        }
        return present().areSeveral()
                ? new RotationStep.OutOfOrder("the previous heartbeat key rotation is not finished: "
                        + "run `pgbaton security rotate heartbeats finish` first")
                : new RotationStep.Due("create a new heartbeat key, which is not used for signing yet", KeyRotation.writing(() -> {
                    HeartbeatKeys next = HeartbeatKeys.create();
                    write(files().nextHeartbeatKeys(), next);
                    tell(present().before(next));
                }));
    }

    @Override
    public RotationStep use() {
        if (!isPrepared() || !present().areSeveral()) {
            return present().areSeveral()
                    ? new RotationStep.Done("heartbeats are signed with the new key")
                    : new RotationStep.OutOfOrder("there is no new heartbeat key yet: "
                            + "run `pgbaton security rotate heartbeats prepare` first");
        }
        return KeyRotation.from(
                KeyRotation.knownFrom(files().nextHeartbeatKeys()),
                clock.instant(),
                "sign heartbeats with the new key; agents switch within minutes",
                KeyRotation.writing(() -> {
                    // the old keys are normally first, but they are last after an interrupted attempt
                    HeartbeatKeys next = HeartbeatKeys.read(files().nextHeartbeatKeys());
                    tell(next.before(present().without(next)));
                    Files.delete(files().nextHeartbeatKeys());
                }));
    }

    @Override
    public RotationStep finish() {
        if (isPrepared()) {
            return new RotationStep.OutOfOrder("the new heartbeat key is not in use yet: "
                    + "run `pgbaton security rotate heartbeats use` first");
        }
        return present().areSeveral()
                ? KeyRotation.from(
                        KeyRotation.knownFrom(files().heartbeatKeys()),
                        clock.instant(),
                        "stop accepting the old heartbeat key",
                        KeyRotation.writing(() -> tell(present().first())))
                : new RotationStep.Done("only one heartbeat key is valid");
    }

    private void tell(HeartbeatKeys keys) throws IOException {
        write(files().heartbeatKeys(), keys);
        fleet.tellParts();
    }

    private static void write(Path file, HeartbeatKeys keys) throws IOException {
        PrivateFile.write(file, keys.written().getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public Optional<String> underWay() {
        return isPrepared()
                ? Optional.of("the new key is being distributed; next: use")
                : present().areSeveral() ? Optional.of("heartbeats are signed with the new key; next: finish") : Optional.empty();
    }
}
