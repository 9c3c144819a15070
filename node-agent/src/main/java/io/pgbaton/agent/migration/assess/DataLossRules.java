package io.pgbaton.agent.migration.assess;

import static io.pgbaton.contracts.adopt.Finding.Level.SHOULD;
import static io.pgbaton.contracts.adopt.Finding.fine;

import io.pgbaton.agent.decide.LogicalSlot;
import io.pgbaton.contracts.adopt.Finding;
import io.pgbaton.contracts.id.PostgresVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Warns about data that streaming replication does not protect: unlogged tables and logical replication slots.
final class DataLossRules {

    private final AdoptionFacts facts;
    private final AdoptionFacts.Server server;

    DataLossRules(AdoptionFacts facts) {
        this.facts = facts;
        this.server = facts.server();
    }

    List<Finding> all() {
        return Stream.concat(
                        unlogged().stream(),
                        server.unreplicated().logicalSlots().stream()
                                .filter(slot -> slot.valid() && !slot.temporary())
                                .map(this::slot))
                .toList();
    }

    private Optional<Finding> unlogged() {
        long count = server.unreplicated().unloggedRelations();
        return count == 0
                ? Optional.empty()
                : Optional.of(new Finding(
                        SHOULD,
                        "unlogged relations",
                        Long.toString(count),
                        "the agent always starts the server in recovery, which empties unlogged tables even after a"
                                + " clean shutdown",
                        "run ALTER TABLE ... SET LOGGED on the primary for each table whose rows must survive a restart",
                        false));
    }

    private Finding slot(LogicalSlot slot) {
        String what = "logical slot " + slot.name();
        String value = "database " + slot.database();
        List<String> changes = changesFor(slot);
        return changes.isEmpty()
                ? fine(what, value, "PostgreSQL synchronizes it to the standbys")
                : new Finding(
                        SHOULD,
                        what,
                        value,
                        "it would not survive a failover or switchover, so its consumer would miss changes",
                        String.join("; ", changes),
                        false);
    }

    /// Returns the changes that make a slot survive. Every node is evaluated as a potential standby.
    private List<String> changesFor(LogicalSlot slot) {
        PostgresVersion version = server.majorVersion();
        if (!version.decodesOnStandby()) {
            return List.of("upgrade to PostgreSQL 16 or later, or plan to initialize the consumer again after"
                    + " every change of primary");
        }
        if (server.standby() && !slot.synced()) {
            return List.of("move the consumer to a slot on the primary");
        }
        List<String> changes = new ArrayList<>();
        if (version.synchronizesSlots()) {
            if (!slot.failover()) {
                changes.add("enable the slot's failover option (for a subscription, set failover = true)");
            }
            if (server.isOff("sync_replication_slots")) {
                changes.add("set sync_replication_slots = on on every node");
            }
            if (!facts.usesSlots()) {
                changes.add("set use_replication_slots=yes in repmgr.conf");
            }
        } else {
            changes.add("after the adoption, add " + slot.name() + " to failover_slots in every agent.conf");
        }
        if (server.isOff("hot_standby_feedback")) {
            changes.add("set hot_standby_feedback = on on every node");
        }
        return List.copyOf(changes);
    }
}
