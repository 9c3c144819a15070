package io.pgbaton.agent.lease;

import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Lets a healthy standby skip every second heartbeat, because its heartbeats renew no lease (rule L10).
public record HeartbeatPace(LeaseRules rules) {

    /// Limits how much a skipped heartbeat adds to the replication lag that the monitor computes.
    private static final long MAX_UNREPORTED_BYTES = 256 * 1024;

    /// Returns the maximum time until the next heartbeat, in milliseconds.
    public long interval(Heartbeat.Server server, Grants grants, long now) {
        long doubled = 2 * rules.heartbeat();
        boolean healthyStandby = server.role() == Role.STANDBY
                && server.replication() != null
                && "streaming".equals(server.replication().receiver())
                && server.unansweredMillis() == null
                && grants.lastGrantMillisAgo(now).filter(age -> age < doubled).isPresent();
        return healthyStandby && doubled <= Math.min(Heartbeat.MAX_DOUBLED_INTERVAL_MILLIS, rules.length() / 3)
                ? doubled
                : rules.heartbeat();
    }

    /// Whether a periodic heartbeat can be omitted. `sent` is the last one that was sent, `sentMillisAgo` ago.
    public boolean maySkip(Heartbeat sent, Heartbeat next, long sentMillisAgo) {
        long interval = Math.min(sent.beat().intervalMillis(), next.beat().intervalMillis());
        // the margin allows for the jitter of the observations
        return interval > rules.heartbeat()
                && sentMillisAgo < interval - rules.heartbeat() * 3 / 4
                && sent.standing().equals(next.standing())
                && sent.server().state() == next.server().state()
                && isSame(sent.server().replication(), next.server().replication())
                && isNear(sent.server().wal(), next.server().wal());
    }

    private static boolean isSame(Heartbeat.@Nullable Replication sent, Heartbeat.@Nullable Replication next) {
        return sent != null
                && next != null
                && Objects.equals(sent.upstream(), next.upstream())
                && sent.attached().equals(next.attached())
                && Objects.equals(sent.replayBlockedBy(), next.replayBlockedBy());
    }

    private static boolean isNear(Heartbeat.@Nullable Wal sent, Heartbeat.@Nullable Wal next) {
        return sent != null
                && next != null
                && sent.replayed() != null
                && next.received() != null
                && sent.timeline().equals(next.timeline())
                && next.received().bytesAheadOf(sent.replayed()) < MAX_UNREPORTED_BYTES;
    }
}
