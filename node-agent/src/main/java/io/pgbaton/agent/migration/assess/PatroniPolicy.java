package io.pgbaton.agent.migration.assess;

import io.pgbaton.agent.config.AgentConfigException;
import io.pgbaton.agent.decide.PatroniSlots;
import io.pgbaton.agent.patroni.PatroniConfig;
import io.pgbaton.contracts.policy.PolicySetting;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Translates Patroni's dynamic configuration, including its defaults, into a cluster policy.
public record PatroniPolicy(PatroniConfig config, Set<String> members) {

    /// `idleSlots` are the inactive physical slots on the standbys. From version 4 on, Patroni keeps the members'
    /// slots there by default. Only they show that, because a stopped Patroni cannot report its version.
    public Map<String, String> values(Set<String> idleSlots) {
        Map<PolicySetting, String> policy = new EnumMap<>(PolicySetting.class);
        long ttl = Math.clamp(config.number("ttl", 30), 3, PolicySetting.MAX_TIMEOUT.toSeconds());
        policy.put(PolicySetting.LEASE, ttl + "s");
        policy.put(PolicySetting.HANG_TIMEOUT, ttl + "s");
        policy.put(PolicySetting.WRITE_TIMEOUT, Math.max(60, ttl) + "s");
        policy.put(
                PolicySetting.MAXIMUM_LAG,
                Math.clamp(config.number("maximum_lag_on_failover", 1 << 20), 0, 1L << 48) + "B");
        policy.put(
                PolicySetting.ON_CRASH,
                config.number("primary_start_timeout", config.number("master_start_timeout", 300)) == 0
                        ? "failover"
                        : "restart");
        policy.put(PolicySetting.MINIMUM_FAILOVER_INTERVAL, "0");
        policy.put(PolicySetting.SYNCHRONOUS_MODE, "off");
        if (isSynchronous()) {
            boolean strict = config.isOn("synchronous_mode_strict", false);
            long count = Math.clamp(config.number("synchronous_node_count", 1), 1, 99);
            policy.put(PolicySetting.SYNCHRONOUS_MODE, strict ? "strict" : "on");
            policy.put(PolicySetting.SYNCHRONOUS_SELECTION, isQuorum() ? "quorum" : "priority");
            policy.put(PolicySetting.SYNCHRONOUS_STANDBYS, Long.toString(count));
            if (strict && count > 1) {
                // Patroni reduces the count to the available standbys. Its strict mode only keeps it above zero.
                policy.put(PolicySetting.SYNCHRONOUS_MINIMUM, "1");
            }
        }
        List<String> memberSlots = members.stream().map(PatroniSlots::nameFor).toList();
        List<String> physical = slots(false).stream()
                .filter(slot -> !memberSlots.contains(slot))
                .toList();
        if (!physical.isEmpty()) {
            policy.put(PolicySetting.PERMANENT_SLOTS, String.join(",", physical));
        }
        if (usesSlots()
                && (physical.size() < slots(false).size()
                        || memberSlots.stream().anyMatch(idleSlots::contains)
                        || config.get("member_slots_ttl")
                                .filter(time -> !time.matches("0\\D*"))
                                .isPresent())) {
            policy.put(PolicySetting.COPY_MEMBER_SLOTS, "on");
        }
        try {
            return policy.entrySet().stream()
                    .collect(Collectors.toMap(
                            entry -> entry.getKey().word(),
                            entry -> entry.getKey().canonical(entry.getValue())));
        } catch (IllegalArgumentException e) {
            throw new AgentConfigException("Cannot translate Patroni's configuration: " + e.getMessage());
        }
    }

    private boolean isQuorum() {
        return config.get("synchronous_mode").filter("quorum"::equalsIgnoreCase).isPresent();
    }

    boolean isSynchronous() {
        return isQuorum() || config.isOn("synchronous_mode", false);
    }

    boolean usesSlots() {
        return config.isOn("postgresql.use_slots", true);
    }

    /// Returns the names of the permanent slots of one type.
    List<String> slots(boolean logical) {
        PatroniConfig slots = config.section("slots");
        return slots.values().keySet().stream()
                .map(name -> name.replaceFirst("\\..*", ""))
                .distinct()
                .filter(name ->
                        usesSlots() && !slots.get(name + ".cluster_type").equals(Optional.of("standby")))
                .filter(name -> logical
                        == slots.get(name + ".type")
                                .map("logical"::equals)
                                .orElse(slots.get(name + ".plugin").isPresent()))
                .toList();
    }
}
