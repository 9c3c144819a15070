package io.pgbaton.agent.health;

import io.pgbaton.agent.decide.WalEnd;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.wal.WalFiles;
import io.pgbaton.agent.postgres.wal.WalRecords;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.report.WorkProgress;
import java.io.IOException;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks the work that heartbeats report: the agent's current action, or else the replay of local WAL by a server
/// that is starting or is not streaming.
public final class ProgressTracker {
    private static final Logger LOG = LoggerFactory.getLogger(ProgressTracker.class);
    private static final Pattern SEGMENT = Pattern.compile("(?:recovering|waiting for) ([0-9A-F]{24})");
    /// A smaller backlog is not reported, because it may be an incomplete record that is never replayed.
    private static final long MIN_BACKLOG_BYTES = 16 << 20;

    private static final long RECENT_NANOS = Duration.ofSeconds(1).toNanos();

    private final DataDirectory directory;
    private final ProcessActivity startup;
    private volatile @Nullable WorkMeter action;
    private volatile @Nullable WorkMeter replay;
    private @Nullable Range range;
    private @Nullable Lsn lastReplayed;
    private long advancedAt;

    private record Range(Lsn from, Lsn to) {}

    ProgressTracker(DataDirectory directory) {
        this.directory = directory;
        this.startup = new ProcessActivity(directory, "startup");
    }

    /// Reports an action until the result is closed.
    public WorkMeter begin(WorkProgress.Activity activity) {
        WorkMeter meter = new WorkMeter(activity, System::nanoTime);
        action = meter;
        return meter;
    }

    /// Returns null if no work is running.
    public @Nullable WorkProgress current() {
        WorkProgress ofAction = reportOf(action);
        return ofAction == null ? reportOf(replay) : ofAction;
    }

    /// Whether the server is replaying its local WAL, and has advanced within `period`.
    public boolean isRecovering(Duration period) {
        WorkProgress progress = reportOf(replay);
        return progress != null && progress.advancedWithin(period);
    }

    private static @Nullable WorkProgress reportOf(@Nullable WorkMeter meter) {
        return meter == null ? null : meter.report();
    }

    void observe(Observation observation) {
        ServerStatus status = observation.status();
        try {
            if (observation.state() == ServerState.STARTING) {
                observeStart();
            } else if (status != null && replaysLocalWal(status)) {
                observeStandby(status.wal());
            } else {
                replay = null;
                range = null;
            }
        } catch (IOException e) {
            LOG.debug("Failed to measure the progress of recovery: {}", e.toString());
        }
    }

    private static boolean replaysLocalWal(ServerStatus status) {
        ServerStatus.Receiver receiver = status.receiver();
        return status.role() == Role.STANDBY && !receiver.streams() && !receiver.delayed() && !receiver.isPaused();
    }

    private void observeStart() throws IOException {
        WorkMeter meter = replayMeter();
        Matcher segment = SEGMENT.matcher(startup.title());
        if (segment.find()) {
            Timeline timeline = directory.highestTimeline().orElseThrow(() -> new IOException("no control file"));
            Lsn at = WalFiles.of(directory, timeline).startOf(segment.group(1));
            advance(meter, rangeFrom(timeline, at), at);
        }
    }

    private void observeStandby(Heartbeat.Wal wal) throws IOException {
        FreezeAnswer.Position position = WalEnd.lowerBound(wal, null);
        if (range == null && wal.received() != null) {
            range = new Range(position.replayed(), position.furthest());
        }
        Range all = rangeFrom(wal.timeline(), position.replayed());
        if (all.to().bytesAheadOf(position.replayed()) >= MIN_BACKLOG_BYTES || isWorking(position.replayed())) {
            advance(replayMeter(), all, position.replayed());
        } else {
            replay = null;
        }
    }

    /// A server that replays from an archive sleeps while `restore_command` runs, but its position advances.
    private boolean isWorking(Lsn replayed) {
        if (!replayed.equals(lastReplayed)) {
            lastReplayed = replayed;
            advancedAt = System.nanoTime();
        }
        return startup.isBusyWithoutSleeping() || (startup.isBusy() && System.nanoTime() - advancedAt < RECENT_NANOS);
    }

    private Range rangeFrom(Timeline timeline, Lsn at) throws IOException {
        // Recovery reads the checkpoint record first, and then goes back to its redo position.
        if (range == null || at.compareTo(range.from()) < 0) {
            range = new Range(at, WalRecords.estimateEnd(directory, timeline, at));
        }
        return range;
    }

    private WorkMeter replayMeter() {
        WorkMeter meter = replay;
        if (meter == null) {
            meter = new WorkMeter(WorkProgress.Activity.REPLAY, System::nanoTime);
            replay = meter;
        }
        if (startup.isBusyWithoutSleeping()) {
            meter.markActive();
        }
        return meter;
    }

    /// Beyond the local WAL, the server replays from an archive of unknown length.
    private static void advance(WorkMeter meter, Range all, Lsn at) {
        meter.advance(
                at.bytesAheadOf(all.from()),
                at.compareTo(all.to()) > 0 ? 0 : all.to().bytesAheadOf(all.from()));
    }
}
