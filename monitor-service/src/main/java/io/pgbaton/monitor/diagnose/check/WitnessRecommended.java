package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Recommends a witness for a cluster with exactly two voters, where the primary alone is not a majority.
public final class WitnessRecommended implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "witness_recommended",
                    Severity.NOTICE,
                    "the cluster has only two voters, so the primary stops if the standby and a Kafka broker fail"
                            + " together",
                    "Add a witness or a second electable standby in a third zone. This finding is advice: it emits no"
                            + " event and does not affect health, the readiness score or exit codes. See `docs/installation/topologies.md`.")
            .withMinDuration(Duration.ofMinutes(10));

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        List<ClusterView.Member> otherVoters = now.view().members().stream()
                .filter(member -> !now.view().isPrimary(member.node()))
                .filter(member -> member.electable() || now.role(member.node()) == Role.WITNESS)
                .toList();
        if (otherVoters.size() != 1 || now.role(otherVoters.getFirst().node()) == Role.WITNESS) {
            return Stream.empty();
        }
        String standby = now.name(otherVoters.getFirst().node());
        return now.view().primary().map(now::name).stream()
                .map(primary -> KIND.found(
                        "%s and %s are the only voters. If the standby and a Kafka broker fail together, the primary stops. Add a witness."
                                .formatted(primary, standby)));
    }
}
