package io.pgbaton.agent.migration.assess;

import static io.pgbaton.contracts.adopt.Finding.Level.MUST;
import static io.pgbaton.contracts.adopt.Finding.Level.SHOULD;
import static io.pgbaton.contracts.adopt.Finding.fine;

import io.pgbaton.agent.decide.SlotPlan;
import io.pgbaton.agent.postgres.SettingOverride;
import io.pgbaton.agent.postgres.SettingOverrideRules;
import io.pgbaton.contracts.adopt.Finding;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Checks for settings left behind by a restore or another manager. The agent overrides some of them, and an
/// operator must fix the rest.
final class LeftoverRules {

    /// These have dedicated, more detailed findings.
    private static final Set<String> REPORTED_ELSEWHERE = Set.of("hot_standby", "recovery_min_apply_delay");

    private static final Set<String> LOOPBACK = Set.of("", "localhost", "127.0.0.1", "::1");

    private final AdoptionFacts facts;
    private final AdoptionFacts.Server server;
    private final List<Finding> findings = new ArrayList<>();

    LeftoverRules(AdoptionFacts facts) {
        this.facts = facts;
        this.server = facts.server();
    }

    List<Finding> all() {
        name();
        overruled();
        warnIfSet("archive_cleanup_command", "it removes WAL from the archive that other nodes may need");
        warnIfSet("recovery_end_command", "a promotion waits for it, and the cluster has no primary during that time");
        readOnly();
        slot();
        listening();
        return List.copyOf(findings);
    }

    private void name() {
        String name = facts.conf().get("node_name").orElse("");
        NodeName.problem(name, facts.conf().nodeId())
                .ifPresent(problem -> findings.add(new Finding(
                        MUST,
                        "node_name",
                        name,
                        "synchronous replication identifies standbys by this name, and PostgreSQL would alter it",
                        "change node_name in repmgr.conf (" + problem + "), then register the node again with -F",
                        false)));
    }

    private void overruled() {
        SettingOverrideRules.Context target =
                new SettingOverrideRules.Context(server.majorVersion().major(), false, false);
        for (SettingOverride setting : SettingOverrideRules.of(target, server::setting)) {
            if (setting.name().equals("restore_command")) {
                findings.add(fine(
                        setting.name(),
                        setting.found(),
                        "the agent excludes timeline history files from it: " + setting.reason()));
            } else if (!REPORTED_ELSEWHERE.contains(setting.name())) {
                findings.add(reset(setting.name(), setting.found(), "the agent overrides it: " + setting.reason()));
            }
        }
    }

    private void warnIfSet(String name, String reason) {
        String value = server.setting(name);
        if (!value.isEmpty()) {
            findings.add(reset(name, value, reason));
        }
    }

    private static Finding reset(String name, String value, String reason) {
        return new Finding(SHOULD, name, value, reason, "ALTER SYSTEM SET " + name + " = '';", false);
    }

    private void readOnly() {
        if (server.setting("default_transaction_read_only").equals("on")) {
            findings.add(new Finding(
                    SHOULD,
                    "default_transaction_read_only",
                    "on",
                    "clients cannot write on a new primary unless they request a read-write transaction",
                    "ALTER SYSTEM SET default_transaction_read_only = 'off';",
                    false));
        }
    }

    /// The agent streams through its own slot, or without one.
    private void slot() {
        String name = server.setting("primary_slot_name");
        if (!name.isEmpty()
                && !name.equals(SlotPlan.nameFor(new NodeId(facts.conf().nodeId())))) {
            findings.add(new Finding(
                    SHOULD,
                    "primary_slot_name",
                    name,
                    "the agent uses its own slot or none, so this slot stays on the primary and retains WAL"
                            + " until the disk is full",
                    "after the agent has started here, run on the primary: SELECT pg_drop_replication_slot('" + name
                            + "');",
                    false));
        }
    }

    /// If `conninfo` names a loopback address, the whole cluster runs on this host.
    private void listening() {
        String addresses = server.setting("listen_addresses");
        boolean local = LOOPBACK.contains(addresses.strip())
                && !LOOPBACK.contains(facts.conf().conninfo().host());
        boolean visible = server.settings().containsKey("listen_addresses");
        if (visible && local && facts.servers() > 1) {
            findings.add(new Finding(
                            SHOULD,
                            "listen_addresses",
                            addresses,
                            "the other nodes cannot connect to this server",
                            "ALTER SYSTEM SET listen_addresses = '*';",
                            false)
                    .afterRestart());
        }
    }
}
