package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.util.stream.Stream;

/// Finds a primary whose agent sends no heartbeats although a streaming standby shows that its server is running.
public final class PrimaryAgentSilent implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "primary_agent_silent",
                    Severity.WARNING,
                    "the primary's agent is not sending heartbeats, but its server is still streaming",
                    "Check the agent (`systemctl status pgbaton-agent`) and its connection to Kafka. Without the agent, the"
                            + " lease is kept for a minute, and then the guard stops the server. See `docs/troubleshooting/agent-not-starting.md`.")
            .withHealth(Health.DEGRADED);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.view().primary().stream()
                .filter(primary -> !now.isReporting(primary) && now.hasStreamingStandby(primary))
                .map(primary -> KIND.found(
                        "The agent of the primary %s is not sending heartbeats, but a standby is still streaming from its server."
                                .formatted(now.name(primary))));
    }
}
