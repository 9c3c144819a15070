package io.pgbaton.cli.doctor;

import io.pgbaton.cli.control.ControlHealth;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.fleet.FleetSelector;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.policy.EffectivePolicy;
import io.pgbaton.contracts.policy.PolicySetting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the clusters whose lease or synchronous mode was never chosen. The defaults favor a fast failover, which
/// does not suit every cluster.
final class ExplicitPolicies {

    private static final String SUBJECT = "policies";
    private static final int MAX_NAMES = 10;

    private ExplicitPolicies() {}

    static Checkup check(Session session) {
        String pattern = session.namedCluster().map(ClusterId::name).orElse("*");
        try {
            return of(session.failover().policies(new FleetSelector(pattern, Map.of(), null)));
        } catch (CommandFailed e) {
            return new Checkup(
                    Checkup.Grade.SKIPPED,
                    SUBJECT,
                    e.line(),
                    "Run this command on the control host, or provide an access token");
        }
    }

    static Checkup of(List<EffectivePolicy> policies) {
        String missing = Stream.of(PolicySetting.LEASE, PolicySetting.SYNCHRONOUS_MODE)
                .flatMap(setting -> clustersWithout(setting, policies).stream())
                .collect(Collectors.joining("; "));
        return missing.isEmpty()
                ? Checkup.ok(SUBJECT, "every cluster has a policy for its lease and synchronous mode")
                : new Checkup(
                        Checkup.Grade.ADVICE,
                        SUBJECT,
                        missing,
                        "Choose both, for example with `pgbaton cluster policy set CLUSTER --preset balanced synchronous_mode=on`. See docs/operations/policy.md");
    }

    private static Optional<String> clustersWithout(PolicySetting setting, List<EffectivePolicy> policies) {
        List<String> names = policies.stream()
                .filter(policy ->
                        !policy.overrides(setting) && !policy.cluster().equals(ControlHealth.HISTORY_CLUSTER))
                .map(policy -> policy.cluster().name())
                .toList();
        String more = names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "";
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("no policy sets " + setting.word() + " for "
                        + names.stream().limit(MAX_NAMES).collect(Collectors.joining(", ")) + more);
    }
}
