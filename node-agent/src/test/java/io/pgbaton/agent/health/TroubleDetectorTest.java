package io.pgbaton.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TroubleDetectorTest {

    private static final ServerProblem FULL = new ServerProblem(Reason.WAL_DISK_FULL, "full");

    private Optional<StatusProbe.Rejected> refusal = Optional.empty();
    private boolean stalled;
    private Optional<WriteProbe.Refused> refused = Optional.empty();
    private Optional<ServerProblem> storage = Optional.empty();
    private Optional<String> state = Optional.empty();
    private boolean readOnly;
    private final ServerProblemDetector troubles = new ServerProblemDetector(
            new ServerProblemDetector.Sources(
                    () -> refusal,
                    Optional::empty,
                    () -> readOnly,
                    () -> stalled,
                    () -> refused,
                    Optional::empty,
                    () -> storage,
                    _ -> state),
            () -> false);

    @Test
    void attributesCrashToFullDisk() {
        assertThat(reason(down(ServerState.CRASHED), 0)).contains(Reason.SERVER_CRASHED);
        storage = Optional.of(FULL);
        assertThat(reason(down(ServerState.CRASHED), 1)).contains(Reason.WAL_DISK_FULL);
    }

    @Test
    void attributesHangToStorageIfCommitsStalledFirst() {
        assertThat(reason(down(ServerState.HUNG), 0)).contains(Reason.SERVER_HUNG);
        stalled = true;
        assertThat(reason(down(ServerState.HUNG), 1)).contains(Reason.STORAGE_STALLED);
    }

    @Test
    void distinguishesConnectionLimitFromRejectedLogin() {
        refusal = Optional.of(new StatusProbe.Rejected("53300", "sorry, too many clients already"));
        assertThat(reason(running(Role.PRIMARY, null, 0), 0)).contains(Reason.TOO_MANY_CONNECTIONS);
        refusal = Optional.of(new StatusProbe.Rejected("28P01", "password authentication failed"));
        assertThat(reason(running(Role.PRIMARY, null, 0), 1)).contains(Reason.AGENT_TURNED_AWAY);
        refusal = Optional.of(new StatusProbe.Rejected("57014", "canceling statement due to statement timeout"));
        assertThat(reason(running(Role.PRIMARY, null, 0), 2)).isEmpty();
        assertThat(reason(running(Role.PRIMARY, null, 0), 2 + ServerProblemDetector.CANCELLED_MILLIS))
                .contains(Reason.AGENT_TURNED_AWAY);
    }

    @Test
    void checksDisksImmediatelyAfterFailedWrite() {
        assertThat(reason(running(Role.PRIMARY, null, 0), 0)).isEmpty();
        refused = Optional.of(new WriteProbe.Refused("58030", "could not write to file"));
        assertThat(reason(running(Role.PRIMARY, null, 0), 1)).contains(Reason.WRITE_REFUSED);
        storage = Optional.of(FULL);
        assertThat(reason(running(Role.PRIMARY, null, 0), 2)).contains(Reason.WAL_DISK_FULL);
    }

    @Test
    void reportsReadOnlyPrimaryButNotStandby() {
        readOnly = true;
        assertThat(reason(running(Role.STANDBY, "streaming", 0), 0)).isEmpty();
        assertThat(reason(running(Role.PRIMARY, null, 0), 1)).contains(Reason.WRITE_REFUSED);
    }

    @Test
    void reportsUnwritableStateDirectoryIfServerIsHealthy() {
        state = Optional.of("no space left");
        assertThat(reason(running(Role.PRIMARY, null, 0), 0)).contains(Reason.STATE_NOT_WRITABLE);
        storage = Optional.of(FULL);
        assertThat(reason(running(Role.PRIMARY, null, 0), 20_000)).contains(Reason.WAL_DISK_FULL);
    }

    @Test
    void reportsLongCrashRecovery() {
        assertThat(reason(down(ServerState.STARTING), 5)).isEmpty();
        assertThat(reason(down(ServerState.STARTING), 5 + ServerProblemDetector.STARTING_MILLIS))
                .contains(Reason.IN_CRASH_RECOVERY);
        assertThat(reason(running(Role.STANDBY, "streaming", 0), 20_000)).isEmpty();
        assertThat(reason(down(ServerState.STARTING), 20_001)).isEmpty();
    }

    @Test
    void reportsStallOnlyIfLaggingStandbyMakesNoProgress() {
        assertThat(reason(running(Role.STANDBY, "streaming", 4_096), 0)).isEmpty();
        assertThat(reason(running(Role.STANDBY, "streaming", 8_192), ReplicationStall.TIMEOUT_MILLIS))
                .contains(Reason.REPLICATION_STALLED);
        assertThat(reason(running(Role.STANDBY, "streaming", 0), ReplicationStall.TIMEOUT_MILLIS + 1))
                .isEmpty();
        assertThat(reason(running(Role.STANDBY, "streaming", 4_096), 2 * ReplicationStall.TIMEOUT_MILLIS))
                .isEmpty();
    }

    @Test
    void reportsLowStandbySettingsImmediately() {
        String low = "max_connections is 100 on this standby but 120 on its primary";
        Observation seen = running(
                Role.STANDBY,
                new ServerStatus.Receiver("host=n1", "streaming", 10L, 4_096L, 0L, false, null, low, true));
        assertThat(troubles.detect(seen, 0)).hasValueSatisfying(trouble -> {
            assertThat(trouble.reason()).isEqualTo(Reason.REPLICATION_STALLED);
            assertThat(trouble.details()).contains(low);
        });
    }

    @Test
    void reportsDetachedStandbyAfterDelay() {
        assertThat(reason(running(Role.STANDBY, null, 0), 0)).isEmpty();
        assertThat(reason(running(Role.STANDBY, null, 0), ServerProblemDetector.DETACHED_MILLIS))
                .contains(Reason.STANDBY_DETACHED);
    }

    @Test
    void recommendsReservedConnectionsForRoleWithoutSuperuser() {
        refusal = Optional.of(new StatusProbe.Rejected("53300", "sorry, too many clients already"));
        assertThat(troubles.detect(running(Role.PRIMARY, null, 0), 0)
                        .orElseThrow()
                        .details())
                .contains("16 and later", "pg_use_reserved_connections")
                .doesNotContain("superuser_reserved_connections");
    }

    @Test
    void delayedStandbyOfIdlePrimaryIsNotStalled() {
        assertThat(reason(delayed("streaming"), 0)).isEmpty();
        assertThat(reason(delayed("streaming"), 2 * ReplicationStall.TIMEOUT_MILLIS))
                .isEmpty();
    }

    @Test
    void delayedStandbyIsDetachedOnlyAfterItStopsWaiting() {
        assertThat(reason(delayed(null), 60_000)).isEmpty();
        assertThat(reason(running(Role.STANDBY, null, 0), 60_500))
                .as("between two delayed commits")
                .isEmpty();
        assertThat(reason(running(Role.STANDBY, null, 0), 60_000 + ServerProblemDetector.DETACHED_MILLIS))
                .contains(Reason.STANDBY_DETACHED);
    }

    @Test
    void reportsPausedStandbyThatKeepsReceiving() {
        assertThat(reason(paused("streaming", 2 << 20), 0)).isEmpty();
        assertThat(reason(paused("streaming", 3 << 20), ReplicationStall.TIMEOUT_MILLIS))
                .contains(Reason.REPLICATION_STALLED);
    }

    @Test
    void pausedStandbyWithoutReceiverIsNotDetached() {
        assertThat(reason(paused(null, 2 << 20), 0)).isEmpty();
        assertThat(reason(paused(null, 2 << 20), ServerProblemDetector.DETACHED_MILLIS))
                .isEmpty();
        assertThat(troubles.detect(paused(null, 2 << 20), ReplicationStall.TIMEOUT_MILLIS))
                .hasValueSatisfying(trouble -> {
                    assertThat(trouble.reason()).isEqualTo(Reason.REPLICATION_STALLED);
                    assertThat(trouble.details()).contains(StatusQuery.PAUSED);
                });
    }

    @Test
    void standbyThatReplaysLocalWalIsNotDetached() {
        assertThat(reason(replayedTo(1 << 20), 0)).isEmpty();
        assertThat(reason(replayedTo(2 << 20), ServerProblemDetector.DETACHED_MILLIS))
                .isEmpty();
        assertThat(reason(replayedTo(2 << 20), 2 * ServerProblemDetector.DETACHED_MILLIS))
                .contains(Reason.STANDBY_DETACHED);
    }

    private static Observation replayedTo(long position) {
        Heartbeat.Wal wal = new Heartbeat.Wal(new Timeline(1), null, null, null, new Lsn(position));
        ServerStatus.Receiver receiver =
                new ServerStatus.Receiver("host=n1", null, 10L, null, 0L, false, null, null, false);
        ServerStatus status = new ServerStatus(Role.STANDBY, 150_000, wal, receiver, List.of(), "");
        return new Observation(ServerState.RUNNING, Role.STANDBY, null, status, 0L);
    }

    private static Observation delayed(@Nullable String receiver) {
        return running(
                Role.STANDBY, new ServerStatus.Receiver("host=n1", receiver, 10L, 4_096L, 0L, true, null, null, false));
    }

    private static Observation paused(@Nullable String state, long received) {
        Heartbeat.Wal wal =
                new Heartbeat.Wal(new Timeline(1), null, new Lsn(received), new Lsn(received), new Lsn(1 << 20));
        Long lag = state == null ? null : Long.valueOf(4_096);
        ServerStatus.Receiver receiver =
                new ServerStatus.Receiver("host=n1", state, 10L, lag, 0L, false, null, StatusQuery.PAUSED, false);
        ServerStatus status = new ServerStatus(Role.STANDBY, 150_000, wal, receiver, List.of(), "");
        return new Observation(ServerState.RUNNING, Role.STANDBY, null, status, state == null ? 0L : null);
    }

    private Optional<Reason> reason(Observation seen, long nowMillis) {
        return troubles.detect(seen, nowMillis).map(ServerProblem::reason);
    }

    private static Observation down(ServerState state) {
        return new Observation(state, Role.PRIMARY, null, null, null);
    }

    private static Observation running(Role role, @Nullable String receiver, long lag) {
        return running(role, new ServerStatus.Receiver("host=n1", receiver, 10L, lag, 0L, false, null, null, false));
    }

    private static Observation running(Role role, ServerStatus.Receiver receiver) {
        Lsn at = new Lsn(1 << 20);
        ServerStatus status = new ServerStatus(
                role, 150_000, new Heartbeat.Wal(new Timeline(1), null, at, at, at), receiver, List.of(), "");
        boolean detached = role == Role.STANDBY && receiver.state() == null;
        return new Observation(ServerState.RUNNING, role, null, status, detached ? 0L : null);
    }
}
