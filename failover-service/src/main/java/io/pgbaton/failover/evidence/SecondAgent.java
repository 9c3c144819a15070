package io.pgbaton.failover.evidence;

import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An agent that reports under a node's ID in addition to the registered one (rule D2). Its reports are recorded
/// but not trusted. `at` is the time of its last report.
public record SecondAgent(
        @Nullable Heartbeat heartbeat, @Nullable NodeDescribed description, MonotonicTime at) {

    /// Long enough for two agents that alternate at the slowest heartbeat interval.
    private static final Duration ACTIVE_WINDOW = Duration.ofSeconds(10);

    static SecondAgent withHeartbeat(@Nullable SecondAgent before, Heartbeat heartbeat, MonotonicTime now) {
        return new SecondAgent(heartbeat, before == null ? null : before.description, now);
    }

    static SecondAgent withDescription(@Nullable SecondAgent before, NodeDescribed described, MonotonicTime now) {
        return new SecondAgent(before == null ? null : before.heartbeat, described, now);
    }

    /// Whether it has reported recently.
    public boolean isActive(MonotonicTime now) {
        return now.since(at).compareTo(ACTIVE_WINDOW) < 0;
    }

    /// Its profile, once the same process has sent both a heartbeat and a description.
    public Optional<NodeProfile> profile() {
        return Optional.ofNullable(description)
                .filter(described -> heartbeat != null
                        && described.boot().equals(heartbeat.beat().boot()))
                .map(NodeDescribed::profile);
    }
}
