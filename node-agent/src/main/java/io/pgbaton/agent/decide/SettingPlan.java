package io.pgbaton.agent.decide;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.report.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The values that `postgresql.auto.conf` must have, and the settings that must be removed from it (rule N2).
public record SettingPlan(Map<String, String> required, List<String> removed) {

    public static final String APPLY_DELAY = "recovery_min_apply_delay";
    public static final String SLOT_NAME = "primary_slot_name";
    public static final String SYNCHRONIZED_SLOTS = "synchronized_standby_slots";

    private static final String RESTART = "restart_after_crash";
    private static final String RETRY_INTERVAL = "wal_retrieve_retry_interval";
    private static final String RECEIVER_TIMEOUT = "wal_receiver_timeout";
    private static final SettingPlan NOTHING = new SettingPlan(Map.of(), List.of());

    /// The server as observed. One that is about to start is a standby.
    ///
    /// @param file the content of `postgresql.auto.conf`
    /// @param usesMemberSlot whether `use_replication_slots` is on, and the standby has used its slot
    public record Server(Role role, boolean streams, Map<String, String> file, boolean usesMemberSlot) {}

    /// Returns the plan for a running server.
    ///
    /// It gets the settings only when its cluster has a primary or an external source. Until then, a cluster can be
    /// handed back unchanged to its previous manager. An apply delay would keep a new copy from streaming.
    public static SettingPlan of(Assignment assignment, Server server, long leaseMillis, Optional<String> applyDelay) {
        if (assignment.mode() == NodeMode.DETACHED) {
            return new SettingPlan(Map.of(), own(server, RESTART, RETRY_INTERVAL, RECEIVER_TIMEOUT));
        }
        boolean external = assignment.mode() == NodeMode.EXTERNAL && server.role() == Role.STANDBY;
        if (!external && !assignment.hasPrimary()) {
            return NOTHING;
        }
        Map<String, String> required = forStandby(assignment.view(), leaseMillis, false);
        if (server.role() == Role.PRIMARY) {
            // The timeouts would also apply to its logical subscriptions.
            required.keySet().removeAll(Set.of(RETRY_INTERVAL, RECEIVER_TIMEOUT));
            return new SettingPlan(required, own(server, RETRY_INTERVAL, RECEIVER_TIMEOUT));
        }
        applyDelay.filter(_ -> server.streams()).ifPresent(delay -> required.put(APPLY_DELAY, delay));
        List<String> listed = slotNames(server.file().getOrDefault(SYNCHRONIZED_SLOTS, ""));
        if (external && listed.stream().anyMatch(SlotPlan::isManaged)) {
            required.put(
                    SYNCHRONIZED_SLOTS,
                    String.join(", ", SlotPlan.synchronizedSlots(assignment.view(), assignment.self(), listed, false)));
        } else if (!external && server.usesMemberSlot()) {
            // Otherwise the slot on its upstream would retain WAL without a reader.
            required.put(SLOT_NAME, SlotPlan.nameFor(assignment.self()));
        }
        return new SettingPlan(required, List.of());
    }

    /// Returns the settings of a standby: no restart without the agent (rule L5), following new timelines, and two
    /// timeouts. A point-in-time recovery (`restoring`) keeps its own target timeline.
    ///
    /// A WAL receiver pings a silent upstream after half of `wal_receiver_timeout`. With that timeout set to the
    /// lease, a standby always receives a message from an idle but healthy primary within one lease. Silence is
    /// then meaningful when the standby is asked for its promise (rule F3), which it would not be with the default
    /// of 60 s. The retry interval makes it notice WAL that arrives in `pg_wal` promptly.
    public static Map<String, String> forStandby(ClusterView view, long leaseMillis, boolean restoring) {
        String timeout = view.policy().overrides().leaseMillis(leaseMillis) + "ms";
        Map<String, String> settings =
                new TreeMap<>(Map.of(RESTART, "off", RETRY_INTERVAL, "250ms", RECEIVER_TIMEOUT, timeout));
        if (!restoring) {
            settings.put("recovery_target_timeline", "latest");
        }
        return settings;
    }

    public static List<String> slotNames(String list) {
        return Stream.of(list.split(",", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /// Returns those of `names` that have a value in the agent's spelling, so that an operator's value stays.
    private static List<String> own(Server server, String... names) {
        return Stream.of(names)
                .filter(name -> server.file().getOrDefault(name, "").matches("off|\\d+ms"))
                .toList();
    }
}
