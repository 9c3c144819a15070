package io.pgbaton.agent.postgres;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Role;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;

/// The first fields of `global/pg_control`, whose offsets have been stable since PostgreSQL 9.3. The file is read
/// directly because `pg_controldata` is too slow right after a crash.
public record ControlFile(SystemId systemId, DbState state, Timeline timeline, Lsn checkpoint) {

    private static final int STATE_OFFSET = 16;
    private static final int CHECKPOINT_OFFSET = 32;
    private static final int TIMELINE_OFFSET = 48;
    private static final int HEADER_BYTES = 56;

    /// PostgreSQL's `DBState`, in the same order.
    public enum DbState {
        STARTUP,
        SHUTDOWNED,
        SHUTDOWNED_IN_RECOVERY,
        SHUTDOWNING,
        IN_CRASH_RECOVERY,
        IN_ARCHIVE_RECOVERY,
        IN_PRODUCTION;

        public boolean cleanlyShutDown() {
            return this == SHUTDOWNED || this == SHUTDOWNED_IN_RECOVERY;
        }

        /// Returns the role that this state implies.
        public Role role() {
            return switch (this) {
                case SHUTDOWNED_IN_RECOVERY, IN_ARCHIVE_RECOVERY -> Role.STANDBY;
                case STARTUP, SHUTDOWNED, SHUTDOWNING, IN_CRASH_RECOVERY, IN_PRODUCTION -> Role.PRIMARY;
            };
        }
    }

    /// Reads the control file. Empty if it is missing or being written.
    static Optional<ControlFile> read(Path dataDirectory) {
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES).order(ByteOrder.nativeOrder());
        try (FileChannel channel = FileChannel.open(dataDirectory.resolve("global/pg_control"))) {
            while (bytes.hasRemaining() && channel.read(bytes) >= 0) {
                // Continue after a short read.
            }
        } catch (IOException e) {
            return Optional.empty();
        }
        int state = bytes.getInt(STATE_OFFSET);
        long timeline = Integer.toUnsignedLong(bytes.getInt(TIMELINE_OFFSET));
        if (bytes.hasRemaining() || state < 0 || state >= DbState.values().length || timeline == 0) {
            return Optional.empty();
        }
        SystemId systemId = new SystemId(Long.toUnsignedString(bytes.getLong(0)));
        return Optional.of(new ControlFile(
                systemId, DbState.values()[state], new Timeline(timeline), new Lsn(bytes.getLong(CHECKPOINT_OFFSET))));
    }
}
