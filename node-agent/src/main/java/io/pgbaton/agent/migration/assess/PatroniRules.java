package io.pgbaton.agent.migration.assess;

import io.pgbaton.agent.patroni.PatroniConfig;
import io.pgbaton.contracts.adopt.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds what must or should be fixed before a node is taken over from Patroni.
public record PatroniRules(PatroniConfig config, Set<String> members) {

    public static Finding must(String what, String value, String why, String fix) {
        return new Finding(Finding.Level.MUST, what, value, why, fix, false);
    }

    public static Finding should(String what, String value, String why, String fix) {
        return new Finding(Finding.Level.SHOULD, what, value, why, fix, false);
    }

    public List<Finding> ofSettings() {
        List<Finding> findings = new ArrayList<>();
        Stream.of("citus", "kubernetes")
                .filter(this::has)
                .forEach(name -> findings.add(
                        must(name, "configured", "pgbaton does not support it", "keep this cluster on Patroni")));
        if (Stream.of("host", "port", "restore_command")
                .anyMatch(name -> config.get("standby_cluster." + name).isPresent())) {
            findings.add(must(
                    "standby_cluster",
                    "configured",
                    "adopt requires a primary",
                    "promote the cluster first, or follow docs/operations/standby-cluster.md"));
        }
        if (config.isOn("tags.nostream", false)) {
            findings.add(must(
                    "tags.nostream",
                    "true",
                    "every member of a pgbaton cluster streams",
                    "remove the tag, or run this node as a separate standby cluster with external_restore_command"));
        }
        if (has("postgresql.bin_name")) {
            findings.add(must(
                    "postgresql.bin_name",
                    "configured",
                    "the agent runs PostgreSQL's programs by their usual names",
                    "set bin_dir to a directory with links of those names, and remove bin_name"));
        }
        if (PatroniTranslator.conninfo(config)
                .get("host")
                .filter(host -> !host.matches("0\\.0\\.0\\.0|::"))
                .isEmpty()) {
            findings.add(must(
                    "postgresql.connect_address",
                    "missing or invalid",
                    "the other nodes connect to this address",
                    "set it to HOST:PORT, and reload Patroni"));
        }
        if (config.isOn("consul.register_service", false)) {
            findings.add(should(
                    "consul.register_service",
                    "true",
                    "Patroni deregisters its service when it stops",
                    "register static services first; see docs/installation/load-balancers.md"));
        }
        config.get("restapi.certfile")
                .ifPresent(_ -> findings.add(should(
                        "restapi.certfile",
                        "configured",
                        "the agent presents a certificate of the fleet's CA",
                        "add fleet.crt to the CA file of each load balancer that verifies certificates")));
        if (config.get("postgresql.callbacks.on_role_change").isPresent()
                && config.get("postgresql.callbacks.on_stop").isEmpty()) {
            findings.add(should(
                    "postgresql.callbacks.on_stop",
                    "not set",
                    "a fenced primary runs on_stop, and on_role_change only once it is a standby",
                    "handle on_stop if the callback releases an address"));
        }
        return findings;
    }

    private boolean has(String section) {
        return !config.section(section).values().isEmpty();
    }

    /// `masked` are the parameters that a restart would change, and `slots` is the number of existing slots.
    public List<Finding> ofServer(AdoptionFacts facts, List<String> masked, int slots) {
        PatroniPolicy policy = new PatroniPolicy(config, members);
        AdoptionFacts.Server server = facts.server();
        List<Finding> findings = Stream.of(
                        new ServerRules(facts).all(), new DataLossRules(facts).all(), new LeftoverRules(facts).all())
                .flatMap(List::stream)
                .filter(finding -> !finding.what()
                                .matches(
                                        "synchronous_standby_names|primary_slot_name|max_replication_slots|restore_command")
                        && !policy.slots(true).contains(finding.what().replace("logical slot ", "")))
                .map(PatroniRules::reworded)
                .collect(Collectors.toCollection(ArrayList::new));
        masked.forEach(name -> findings.add(must(
                name,
                "differs between the server and its files",
                "Patroni's command line hides the value that the agent would start the server with",
                "run ALTER SYSTEM RESET " + name + "; if a restart is pending, run patronictl restart")));
        int needed = slots + members.size() - 1;
        if (policy.usesSlots() && server.number("max_replication_slots") < needed) {
            findings.add(must(
                            "max_replication_slots",
                            server.setting("max_replication_slots"),
                            "each standby has two slots during the takeover",
                            "patronictl edit-config -p max_replication_slots=" + needed)
                    .afterRestart());
        }
        if (!policy.isSynchronous()
                && !server.setting("synchronous_standby_names").isEmpty()) {
            findings.add(should(
                    "synchronous_standby_names",
                    server.setting("synchronous_standby_names"),
                    "without synchronous_mode, elections ignore it and /sync fails",
                    "patronictl edit-config -s synchronous_mode=true"));
        }
        policy.slots(true).forEach(slot -> findings.add(logicalSlot(slot, server)));
        return findings;
    }

    private static Finding logicalSlot(String slot, AdoptionFacts.Server server) {
        String what = "slots." + slot;
        if (!server.majorVersion().decodesOnStandby()) {
            return must(
                    what,
                    "logical",
                    "before PostgreSQL 16, a standby cannot detect that its copy of a slot is invalid, so pgbaton makes none",
                    "upgrade to PostgreSQL 16; or, to accept its loss in a failover, move the slot from slots to ignore_slots and drop its copies on the standbys");
        }
        if (server.majorVersion().synchronizesSlots()) {
            return must(
                    what,
                    "logical",
                    "on this version, PostgreSQL copies the slots",
                    "move the slot from slots to ignore_slots, drop its copies on the standbys, and enable its failover option; see docs/operations/logical-replication.md");
        }
        return server.isOff("hot_standby_feedback")
                ? must(
                        what,
                        "logical",
                        "its copies require hot_standby_feedback on every node",
                        "patronictl edit-config -p hot_standby_feedback=on")
                : Finding.fine(what, "logical", "the agent copies it to the standbys");
    }

    /// Patroni overrides `ALTER SYSTEM` for the parameters that the shared rules check.
    private static Finding reworded(Finding finding) {
        return finding.change() == null
                ? finding
                : new Finding(
                        finding.level(),
                        finding.what(),
                        finding.value(),
                        finding.why(),
                        finding.change()
                                .replaceFirst(
                                        "^ALTER SYSTEM SET (\\w+) = '([^']+)';$", "patronictl edit-config -p $1='$2'")
                                .replace("priority=0 in repmgr.conf", "the tag nofailover")
                                .replace("use_replication_slots=yes in repmgr.conf", "postgresql.use_slots")
                                .replace("repmgr.conf", "Patroni's configuration")
                                .replace(", then register the node again with -F", ""),
                        finding.restart());
    }
}
