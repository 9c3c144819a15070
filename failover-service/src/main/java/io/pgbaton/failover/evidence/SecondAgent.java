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
        @Nullable Heartbeat heartbeat, @Nullable NodeDescribed said, MonotonicTime at) {

    /// Long enough for two agents that alternate at the slowest heartbeat interval.
    private static final Duration MEMORY = Duration.ofSeconds(10);

    static SecondAgent speaking(@Nullable SecondAgent before, Heartbeat heartbeat, MonotonicTime now) {
        return new SecondAgent(heartbeat, before == null ? null : before.said, now);
    }

    static SecondAgent describing(@Nullable SecondAgent before, NodeDescribed described, MonotonicTime now) {
        return new SecondAgent(before == null ? null : before.heartbeat, described, now);
    }

    /// Whether it has reported recently.
    public boolean speaks(MonotonicTime now) {
        return now.since(at).compareTo(MEMORY) < 0;
    }

    /// Its profile, once the same process has sent both a heartbeat and a description.
    public Optional<NodeProfile> profile() {
        return Optional.ofNullable(said)
                .filter(described -> heartbeat != null
                        && described.boot().equals(heartbeat.beat().boot()))
                .map(NodeDescribed::profile);
    }
}
