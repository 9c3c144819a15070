package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.policy.PolicyOverrides;
import io.pgbaton.contracts.policy.PolicySetting;
import io.pgbaton.contracts.report.AgentReport;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.decide.state.SynchronousRules;
import java.util.Optional;
import java.util.stream.Stream;

/// Rejects a policy that would stop the primary, block its commits or have no effect.
record PolicyChangeCheck(Situation situation, OperationAction.SetPolicy change) {

    Optional<String> rejection() {
        if (situation.view().primary().isEmpty()) {
            return Optional.empty();
        }
        PolicyOverrides next = situation.managed().overrides().changed(change.set(), change.unset());
        return servers()
                .flatMap(member -> agentProblem(member.node(), next).stream())
                .findFirst()
                .or(() -> synchronousProblem(next));
    }

    private Optional<String> agentProblem(NodeId node, PolicyOverrides next) {
        NodeDescribed described = situation.of(node).description();
        if (described == null
                || Stream.of(PolicySetting.LEASE, PolicySetting.HANG_TIMEOUT, PolicySetting.WRITE_TIMEOUT)
                        .map(PolicySetting::word)
                        .noneMatch(change.set()::containsKey)) {
            return Optional.empty();
        }
        AgentReport agent = described.agent();
        if (agent == null) {
            return Optional.of("the agent of " + situation.name(node) + " does not support policies; upgrade it first");
        }
        return next.leaseMillis(Long.MAX_VALUE) < 3 * agent.heartbeatMillis()
                ? Optional.of("the lease must be at least three times the heartbeat_interval of " + situation.name(node)
                        + ", which is " + agent.heartbeatMillis() + " ms")
                : Optional.empty();
    }

    private Optional<String> synchronousProblem(PolicyOverrides next) {
        ClusterView view = situation.view();
        SynchronousRules.Rule rule =
                situation.defaults().options().synchronous().of(view.cluster()).with(next);
        SynchronousRules.Rule current = situation.synchronousRule();
        boolean becomesZoneAware = rule.zoneAware() && !current.zoneAware();
        if (change.set().containsKey(PolicySetting.SYNCHRONOUS_MINIMUM.word())
                && rule.minimum() != rule.strictMinimum()) {
            return Optional.of("synchronous_minimum requires synchronous_mode strict, and must not exceed"
                    + " synchronous_standbys, which is " + rule.standbys());
        }
        if (rule.mode() == SynchronousRules.Mode.OFF) {
            return Optional.of("synchronous_zone_aware requires synchronous_mode on or strict")
                    .filter(_ -> becomesZoneAware);
        }
        boolean stricter = becomesZoneAware || rule.minimum() > current.minimum();
        long available = servers()
                .filter(member -> member.electable()
                        && view.tagsOf(member.node()).mayBeSynchronous()
                        && rule.allows(view, situation.primary(), member.node()))
                .count();
        int needed = Math.max(1, rule.minimum());
        return stricter && available < needed
                ? Optional.of("too few electable standbys" + (rule.zoneAware() ? " outside the primary's location" : "")
                        + " for this synchronous policy: " + available + " of " + needed)
                : Optional.empty();
    }

    private Stream<ClusterView.Member> servers() {
        return situation.view().members().stream().filter(member -> situation.isServer(member.node()));
    }
}
